description: You omitted --version, so Helm renders the latest chart version.
replace:
  - from: " --version __VERSION__"
    to: ""
