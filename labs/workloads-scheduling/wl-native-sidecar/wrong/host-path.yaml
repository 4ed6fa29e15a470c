description: You used a hostPath volume, which outlives the Pod and is shared by all Pods on the node.
breaks: [3]
replace:
  - from: "emptyDir: {}"
    to: "hostPath: {path: /var/scribe, type: DirectoryOrCreate}"
