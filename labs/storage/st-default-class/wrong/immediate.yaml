description: You kept the default binding mode, Immediate.
breaks: [1]
replace:
  - from: |
      volumeBindingMode: WaitForFirstConsumer
    to: ""
