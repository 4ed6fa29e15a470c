description: You deleted the Pod after saving the responses.
breaks: [1]
after: kubectl delete pod __POD__ -n __NS__
