description: Without --version, Helm renders the latest chart version.
replace:
  - from: " --version __VERSION__"
    to: ""
