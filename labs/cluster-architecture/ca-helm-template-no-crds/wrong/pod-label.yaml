description: You rendered the file with a Pod label that the release does not have.
breaks: [constraints]
replace:
  - from: "> flagship.yaml"
    to: --set bridge.podLabels.team=fleet > flagship.yaml
