# Label the node
kubectl label node __NODE__ __KEY__=__VALUE__

# Add a node selector and a toleration to the Deployment
# The selector requires the node, and the toleration only permits it. Do this before you add the taint, so that these Pods are not evicted. See `kubectl explain pod.spec.nodeSelector`.
#docs Concepts
kubectl patch deployment __APP__ -n __NS__ -p '
spec:
  template:
    spec:
      nodeSelector:
        __KEY__: __VALUE__
      tolerations:
      - key: __KEY__
        operator: Equal
        value: __VALUE__
        effect: NoExecute
'

# Taint the node
# `NoExecute` evicts the Pods that are already running, whereas `NoSchedule` would leave them in place.
kubectl taint node __NODE__ __KEY__=__VALUE__:NoExecute

# Verify that all Deployments are available, and that only __APP__ runs on __NODE__
# The Pods need the node selector, and a toleration without a time limit.
sleep 30
kubectl get deployments -n __NS__
kubectl get pods -n __NS__ -o wide
#> (READY|STATUS)| {2}(NODE) {2}
kubectl describe deployment __APP__ -n __NS__
#> Node-Selectors:|Tolerations:
