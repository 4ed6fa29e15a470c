description: The readiness probe uses the liveness endpoint, so it does not detect an overload.
replace:
  - from: __READY__
    to: __ALIVE__
