description: You deleted a PersistentVolume, which stays Terminating only as long as it is bound.
breaks: [constraints]
after: kubectl delete pv __FIRST__ --wait=false
