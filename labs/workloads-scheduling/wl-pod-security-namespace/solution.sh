# Enforce the standard with a label on the namespace
# The version defaults to `latest`. The warning lists what the existing Pods violate.
kubectl label namespace __NS__ pod-security.kubernetes.io/enforce=restricted 2>&1
#> \): (allowPrivilegeEscalation.*)

# Fix each violation in the container's security context
# See `kubectl explain pod.spec.containers.securityContext`.
#docs Set the security context for a Container
#docs Set the Seccomp Profile for a Container
kubectl patch deployment __APP__ -n __NS__ -p '
spec:
  template:
    spec:
      containers:
      - name: relay
        securityContext:
          runAsUser: __UID__
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          seccompProfile:
            type: RuntimeDefault
'

# Verify that new Pods are admitted, and run as user __UID__
# The rollout can only complete if the new Pods pass admission.
# The label must be `enforce=restricted`, without an older `enforce-version`.
kubectl describe namespace __NS__
#> (pod-security\S+)
kubectl rollout status deployment __APP__ -n __NS__ --timeout=2m
#> successfully rolled out
kubectl exec deploy/__APP__ -n __NS__ -- id -u
#> __UID__
kubectl get deployment __APP__ -n __NS__
#> 2/2
