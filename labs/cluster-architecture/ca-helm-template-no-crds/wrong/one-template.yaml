description: You rendered a single template instead of the whole chart.
breaks: [1]
replace:
  - from: "> flagship.yaml"
    to: -s templates/bridge-deployment.yaml > flagship.yaml
