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

# Verify that names resolve, and that connections fail in both directions
# The second command tests egress to the API server. The last tests ingress from another namespace, to a Pod that listens on port 8080.
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -n __NS__ -- nslookup kubernetes.default.svc.cluster.local 2>&1
#> ^Name:|^Address: [\d.]+$
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -n __NS__ -- wget -qO- -T 3 https://kubernetes.default 2>&1 || true
#> timed out
kubectl get pods -n __NS__ -o wide
#> (IP) +NODE
ip=$(kubectl get pod safe -n __NS__ -o jsonpath='{.status.podIP}')
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -n default -- wget -qO- -T 3 $ip:8080 2>&1 || true
#> timed out
