description: The Pods are on the right nodes but run the wrong command.
breaks: [1]
replace:
  - from: |-
      command:
              - sleep
              - 1d
    to: "command: [sh, -c, 'while true; do date; sleep 60; done']"
