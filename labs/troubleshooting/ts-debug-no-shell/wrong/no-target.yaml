description: The ephemeral container has no --target, so PID 1 is its own process.
breaks: [1, 2]
replace:
  - from: ' --target=app'
    to: ''
