description: You sorted by the time when each event was last seen.
replace:
  - from: '.metadata.creationTimestamp'
    to: '.lastTimestamp'
    all: true
