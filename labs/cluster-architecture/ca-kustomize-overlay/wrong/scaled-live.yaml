description: The replica count is only in the cluster, so the next apply of the overlay reverts it.
breaks: [1]
replace:
  - from: |
      replicas:
        - name: press
          count: __REPLICAS__
    to: ""
after: |
  kubectl scale deployment __PREFIX__press -n __SPACE__ --replicas=__REPLICAS__
  kubectl rollout status deployment __PREFIX__press -n __SPACE__
