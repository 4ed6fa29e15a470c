# Find the labels of the DNS Pods
kubectl get service kube-dns -n kube-system -o wide
#> (SELECTOR)

# Create the policy with one rule for each destination
# In a single rule, every port would be allowed to every destination. `/32` is a range of one address.
#docs The NetworkPolicy resource
kubectl apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: __POLICY__
  namespace: __NS__
spec:
  podSelector:
    matchLabels:
      app: __APP__
  policyTypes:
  - Egress
  egress:
  - to:
    - ipBlock:
        cidr: __NET__.0/24
        except:
        - __NET__.__BAD__/32
    ports:
    - protocol: TCP
      port: 443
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

# Verify DNS, an allowed address and the exception
# The policy also applies to a temporary Pod with the same label.
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -n __NS__ -l app=__APP__ -- nslookup kubernetes.default.svc.cluster.local 2>&1
#> ^Name:|^Address: [\d.]+$
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -n __NS__ -l app=__APP__ -- nc -zv -w 3 __NET__.10 443 2>&1
#> open
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -n __NS__ -l app=__APP__ -- nc -zv -w 3 __NET__.__BAD__ 443 2>&1 || true
#> timed out
