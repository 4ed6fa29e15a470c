description: You deleted a PVC to test whether its volume is retained.
after: kubectl delete pvc scans -n __NS__ --wait=false
