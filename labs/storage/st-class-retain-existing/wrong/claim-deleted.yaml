description: You deleted a PVC that must be kept.
breaks: [constraints]
after: kubectl delete pvc scans -n __NS__ --wait=false
