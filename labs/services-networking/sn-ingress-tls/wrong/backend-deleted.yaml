description: You deleted the backend of the Ingress.
breaks: [constraints]
after: kubectl delete service reader -n __NS__
