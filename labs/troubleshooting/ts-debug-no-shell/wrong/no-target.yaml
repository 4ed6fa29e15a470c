description: Without --target, PID 1 is the ephemeral container's own process.
replace:
  - from: ' --target=app'
    to: ''
