description: You mounted the PVC at another path.
breaks: [2]
replace:
  - from: "mountPath: /treasure"
    to: "mountPath: /data"
