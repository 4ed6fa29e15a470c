# The old Pods keep running, but new Pods are rejected.
#breaks 2
kubectl label namespace __NS__ pod-security.kubernetes.io/enforce=restricted
