# You moved the Pods to one node, but cross-node traffic is still dropped.
#breaks 1, constraints
kubectl patch deployment south -n tidewatch -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/hostname":"node01"}}}}}'
kubectl rollout status deployment south -n tidewatch
