description: The class has the default preemption policy.
breaks: [2]
replace:
  - from: " --preemption-policy=Never"
    to: ""
