description: You used the binding mode Immediate, which binds the PVC before the Pod is scheduled.
replace:
  - from: WaitForFirstConsumer
    to: Immediate
