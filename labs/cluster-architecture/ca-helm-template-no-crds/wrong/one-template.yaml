description: You rendered a single template instead of the whole chart.
replace:
  - from: "> flagship.yaml"
    to: -s templates/bridge-deployment.yaml > flagship.yaml
