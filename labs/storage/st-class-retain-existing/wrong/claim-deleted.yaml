description: You deleted a PVC to test whether its volume is retained.
breaks: [constraints]
after: kubectl delete pvc scans -n __NS__ --wait=false
