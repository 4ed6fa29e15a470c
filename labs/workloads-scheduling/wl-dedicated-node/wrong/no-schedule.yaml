description: NoSchedule does not evict Pods that are already running.
replace:
  - from: NoExecute
    to: NoSchedule
    all: true
