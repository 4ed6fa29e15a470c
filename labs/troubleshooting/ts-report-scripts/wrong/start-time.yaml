description: You sorted by start time. A Pod that had to wait for a node starts after Pods that were created later.
replace:
  - from: ".metadata.creationTimestamp'"
    to: ".status.startTime'"
