# The init container still determines the Pod's effective requests.
#breaks 1
kubectl scale deployment __APP__ -n __NS__ --replicas=0
kubectl patch deployment __APP__ -n __NS__ --type=json -p '[
  {"op":"replace","path":"/spec/template/spec/containers/0/resources/requests","value":{"cpu":"400m","memory":"780Mi"}}]'
kubectl wait pod -n __NS__ -l app=__APP__ --for=delete --timeout=60s
kubectl scale deployment __APP__ -n __NS__ --replicas=__REPLICAS__
