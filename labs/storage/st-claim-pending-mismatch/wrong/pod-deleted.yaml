description: You deleted the Pod, which no controller recreates.
breaks: [3]
after: kubectl delete pod reader -n __SPACE__
