description: The class has the default preemption policy.
replace:
  - from: " --preemption-policy=Never"
    to: ""
