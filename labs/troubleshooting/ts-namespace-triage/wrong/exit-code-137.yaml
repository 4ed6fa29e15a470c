description: You named the container that its liveness probe kills.
breaks: [1]
replace:
  - from: echo __KILLED__
    to: echo relay
