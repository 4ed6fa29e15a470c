description: The answer names the Pod that is not ready, but another one does not listen.
breaks: [3]
replace:
  - from: echo __APP__-__SILENT__
    to: echo __APP__-__UNREADY__
