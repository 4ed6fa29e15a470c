description: You deleted the application that must stay reachable inside the cluster.
breaks: [2]
after: kubectl delete deployment __OLD__ -n __OLDNS__
