description: You deleted the PersistentVolume, which stays Terminating only as long as it is bound.
breaks: [constraints]
after: kubectl delete pv "$volume" --wait=false
