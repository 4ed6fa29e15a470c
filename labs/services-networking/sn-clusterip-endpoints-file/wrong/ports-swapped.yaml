description: You swapped port and targetPort.
breaks: [1]
replace:
  - from: __PORT__:__TARGET__
    to: __TARGET__:__PORT__
