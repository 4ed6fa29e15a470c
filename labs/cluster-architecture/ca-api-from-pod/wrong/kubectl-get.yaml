description: You listed the objects as the administrator instead of calling the API from the Pod.
breaks: [2]
after: kubectl get __ALLOWED__ -n __NS__ -o json > allowed.json
