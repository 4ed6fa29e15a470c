# You only removed the taints, which are a symptom.
#breaks 1
kubectl uncordon __NODE__
kubectl taint node __NODE__ node.kubernetes.io/unreachable-
kubectl delete pods -A --field-selector=spec.nodeName=__NODE__ --wait=false
sleep 60
