# You recreated the Service, which gives it a different cluster IP.
#breaks constraints
kubectl delete service __APP__ -n __NS__
kubectl expose deployment __APP__ -n __NS__ --port=__PORT__ --target-port=8080
