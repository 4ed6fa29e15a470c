description: The class has the binding mode Immediate, which binds the PVC before the Pod is scheduled.
breaks: [1]
replace:
  - from: WaitForFirstConsumer
    to: Immediate
