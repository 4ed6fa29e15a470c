description: You created a Deployment with three replicas, which does not place one Pod on each node.
breaks: [1]
replace:
  - from: "kind: DaemonSet"
    to: "kind: Deployment"
  - from: "  selector:"
    to: "  replicas: 3\n  selector:"
  - from: "      tolerations:\n      - operator: Exists\n"
    to: ""
  - from: status daemonset
    to: status deployment
