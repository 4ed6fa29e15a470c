# You enforced version 1.20 of the standard, which predates checks such as those for capabilities and runAsUser.
#breaks 1
kubectl patch deployment __APP__ -n __NS__ --type=json -p '[
  {"op":"replace","path":"/spec/template/spec/containers/0/securityContext","value":{"runAsUser":__UID__,"runAsNonRoot":true,"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]},"seccompProfile":{"type":"RuntimeDefault"}}}]'
kubectl label namespace __NS__ pod-security.kubernetes.io/enforce=restricted pod-security.kubernetes.io/enforce-version=v1.20
