description: You deleted the PVC, which stays Terminating only as long as the Pod uses it.
breaks: [constraints]
after: kubectl delete pvc coins -n treasury --wait=false
