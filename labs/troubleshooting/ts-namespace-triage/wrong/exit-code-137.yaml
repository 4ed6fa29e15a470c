description: You named the container that its liveness probe kills.
replace:
  - from: echo __KILLED__
    to: echo relay
