description: You used NoSchedule, which does not evict Pods that are already running.
replace:
  - from: NoExecute
    to: NoSchedule
    all: true
