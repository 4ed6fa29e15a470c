description: You looked for the file in the ephemeral container's own file system.
breaks: [2]
replace:
  - from: /proc/1/root/run
    to: /run
