description: Turns autoscaling off for all containers with the name "*", and on for one.
replace:
  - from: 'cpu: "1"'
    to: "cpu: 1"
  - from: __AGENT__
    to: '"*"'
