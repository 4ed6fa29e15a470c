description: Sleeps for an hour, as many examples in the documentation do.
replace:
  - from: sleep 1d
    to: sleep 3600
