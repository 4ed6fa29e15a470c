description: You looked for the file in the ephemeral container's own file system.
replace:
  - from: /proc/1/root/run
    to: /run
