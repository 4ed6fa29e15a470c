description: You changed the label helm.sh/chart, but the release still has the newest version of the chart.
breaks: [1]
replace:
  - from: " --version __VERSION__"
    to: ""
after: kubectl label deployments -n keeper-system --all helm.sh/chart=keeper-__VERSION__ --overwrite
