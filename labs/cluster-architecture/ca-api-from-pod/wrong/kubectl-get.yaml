description: The file has a list from kubectl instead of the response that the API gives to the Pod.
breaks: [2]
after: kubectl get __ALLOWED__ -n __NS__ -o json > allowed.json
