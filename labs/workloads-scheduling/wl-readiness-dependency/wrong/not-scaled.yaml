description: You left the backend scaled to 0.
breaks: [2]
replace:
  - from: |
      kubectl scale deployment __BACK__ -n theater --replicas=1
    to: ""
