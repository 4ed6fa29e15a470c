description: The manifests are those of the latest chart version. --version selects another one.
breaks: [1]
replace:
  - from: " --version __VERSION__"
    to: ""
