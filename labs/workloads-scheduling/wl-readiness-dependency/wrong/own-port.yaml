description: You probed the container itself, which also responds during an outage.
replace:
  - from: __BACK__:__PORT__
    to: 127.0.0.1
