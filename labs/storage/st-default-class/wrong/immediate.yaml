description: The class has the default binding mode, Immediate.
breaks: [1]
replace:
  - from: |
      volumeBindingMode: WaitForFirstConsumer
    to: ""
