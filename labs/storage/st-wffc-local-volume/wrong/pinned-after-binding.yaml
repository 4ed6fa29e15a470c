description: You recreated the Pod with nodeName set after the PVC is bound.
breaks: [constraints]
after: |
  kubectl delete pod quarry-db -n __SPACE__
  kubectl run quarry-db -n __SPACE__ --image=busybox:1.37 --overrides='{"spec":{"nodeName":"__NODE__","containers":[{"name":"db","image":"busybox:1.37","command":["sleep","1d"],"volumeMounts":[{"name":"data","mountPath":"/data"}]}],"volumes":[{"name":"data","persistentVolumeClaim":{"claimName":"__CLAIM__"}}]}}'
