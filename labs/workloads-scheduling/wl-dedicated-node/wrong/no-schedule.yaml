description: You used NoSchedule, which does not evict Pods that are already running.
breaks: [2]
replace:
  - from: NoExecute
    to: NoSchedule
    all: true
