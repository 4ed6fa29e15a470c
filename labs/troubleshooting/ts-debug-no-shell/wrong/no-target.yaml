description: You omitted --target, so PID 1 is the ephemeral container's own process.
replace:
  - from: ' --target=app'
    to: ''
