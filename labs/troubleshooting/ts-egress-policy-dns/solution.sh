# Repeat the request by name and by IP address
# Only the name fails, so the DNS lookup is the problem.
kubectl get pod __APP__ -n __NS__ -o jsonpath='{.spec.containers[*].name}'
kubectl exec __APP__ -n __NS__ -c main -- curl -sS -m 5 http://__SERVICE__.__MINE__:8080/ 2>&1
#> ^curl:
kubectl get service __SERVICE__ -n __MINE__
ip=$(kubectl get service __SERVICE__ -n __MINE__ -o jsonpath='{.spec.clusterIP}')
kubectl exec __APP__ -n __NS__ -c main -- curl -sS -m 5 http://$ip:8080/

# Read the policies, and find the labels of the DNS Pods
# No rule allows port 53. Every namespace has the label `kubernetes.io/metadata.name`.
kubectl describe networkpolicy -n __NS__
#> ^Name:|To Port|Policy Types
kubectl get service kube-dns -n kube-system -o wide
#> (PORT\(S\)|SELECTOR)

# Allow DNS queries in a new policy
# Put both selectors in one `to` entry, so that both must match.
#docs The NetworkPolicy resource
kubectl apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: allow-dns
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

# Verify the rules, and that the request succeeds
# The new rule must have both protocols, and both selectors under one `To`.
kubectl describe networkpolicy -n __NS__
#> ^Name:|^    [^<]
kubectl exec __APP__ -n __NS__ -c main -- curl -sS -m 5 http://__SERVICE__.__MINE__:8080/
