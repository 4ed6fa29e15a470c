description: You sorted by start time. A Pod that had to wait for a node starts after Pods that were created later.
breaks: [1]
replace:
  - from: ".metadata.creationTimestamp'"
    to: ".status.startTime'"
