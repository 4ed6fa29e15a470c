description: You scaled the Deployment with kubectl, so the next apply of the overlay reverts it.
replace:
  - from: "      - op: add\n        path: /spec/replicas\n        value: __REPLICAS__\n"
    to: ""
after: |
  kubectl scale deployment __PREFIX__press -n __SPACE__ --replicas=__REPLICAS__
  kubectl rollout status deployment __PREFIX__press -n __SPACE__
