description: You probed the container itself, which also responds during an outage.
breaks: [1]
replace:
  - from: __BACK__:__PORT__
    to: 127.0.0.1
