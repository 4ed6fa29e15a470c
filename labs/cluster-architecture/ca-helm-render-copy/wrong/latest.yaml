description: You omitted --version, so Helm renders the latest chart version.
breaks: [1]
replace:
  - from: " --version __VERSION__"
    to: ""
