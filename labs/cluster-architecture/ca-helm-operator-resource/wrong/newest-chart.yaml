description: You installed the newest version of the chart.
breaks: [1]
replace:
  - from: " --version __VERSION__"
    to: ""
