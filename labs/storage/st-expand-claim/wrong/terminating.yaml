description: You deleted the PVC, which stays Terminating only as long as the Pod uses it.
breaks: [constraints]
after: kubectl delete pvc __CLAIM__ -n __SPACE__ --wait=false
