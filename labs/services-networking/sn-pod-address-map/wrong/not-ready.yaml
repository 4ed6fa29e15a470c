description: You assumed that the Pod that is not ready is the one that does not listen.
breaks: [3]
replace:
  - from: echo __APP__-__SILENT__
    to: echo __APP__-__UNREADY__
