description: You deleted the backend of the Ingress.
after: kubectl delete service reader -n __NS__
