# You assigned the Pods to nodes manually, but other Pods still need the scheduler.
#breaks 1
kubectl patch deployment trays -n __NS__ -p '{"spec":{"template":{"spec":{"nodeName":"node01"}}}}'
sleep 60
