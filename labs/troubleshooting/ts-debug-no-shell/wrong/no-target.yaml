description: You omitted --target, so PID 1 is the ephemeral container's own process.
breaks: [1, 2]
replace:
  - from: ' --target=app'
    to: ''
