description: The headless Service does not select the new Pod.
replace:
  - from: ' -l app=trunk'
    to: ''
