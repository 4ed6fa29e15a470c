# Deny all traffic
# The empty `podSelector` selects every Pod, and there are no rules for either direction.
#docs Default deny all ingress and all egress traffic
kubectl apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: __SEAL__
  namespace: __NS__
spec:
  podSelector: {}
  policyTypes:
  - Ingress
  - Egress
EOF

# Allow DNS queries
# Put both selectors in one `to` entry, so that both must match. Every namespace has the label `kubernetes.io/metadata.name`.
#docs The NetworkPolicy resource
kubectl apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: __NAMES__
  namespace: __NS__
spec:
  podSelector: {}
  policyTypes:
  - Egress
  egress:
  - to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: kube-system
      podSelector:
        matchLabels:
          k8s-app: kube-dns
    ports:
    - protocol: UDP
      port: 53
    - protocol: TCP
      port: 53
EOF

# Verify both policies, and that names resolve
# The first policy must have both types and no rules. The second must have both protocols, and both selectors under one `To`.
kubectl describe networkpolicy __SEAL__ -n __NS__
#> ^  [^N]
kubectl describe networkpolicy __NAMES__ -n __NS__
#> ^  [^N]
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -n __NS__ -- nslookup kubernetes.default.svc.cluster.local 2>&1
#> ^Name:|^Address: [\d.]+$
