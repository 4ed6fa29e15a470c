description: The headless Service does not select the new Pod.
breaks: [1]
replace:
  - from: ' -l app=trunk'
    to: ''
