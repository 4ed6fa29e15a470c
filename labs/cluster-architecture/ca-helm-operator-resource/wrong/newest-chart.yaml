description: You installed the newest version of the chart.
replace:
  - from: " --version __VERSION__"
    to: ""
