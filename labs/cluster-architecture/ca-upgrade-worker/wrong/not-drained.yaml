description: You upgraded the kubelet while the Pods are still on the node.
breaks: [1]
replace:
  - from: |
      kubectl drain __NODE__ --ignore-daemonsets --delete-emptydir-data
    to: ""
  - from: "kubectl uncordon __NODE__\n"
    to: ""
