description: The readiness probe uses the liveness endpoint, so it does not detect an overload.
breaks: [3]
replace:
  - from: __READY__
    to: __ALIVE__
