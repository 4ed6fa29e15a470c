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

# Verify the rules, and an allowed connection
# The policy also applies to a temporary Pod with the same label.
# A request cannot show what else is allowed, so compare each selector, port and policy type with the task.
kubectl describe networkpolicy __POLICY__ -n __NS__
#> ^  [^N]
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -n __NS__ -l app=__APP__ -- nc -zv -w 3 __NET__.10 443 2>&1
#> open
