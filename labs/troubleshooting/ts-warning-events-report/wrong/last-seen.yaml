description: You sorted by the time when each event was last seen.
breaks: [1]
replace:
  - from: '.metadata.creationTimestamp'
    to: '.lastTimestamp'
    all: true
