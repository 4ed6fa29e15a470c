# Create a Service without a selector
# Without a selector, the control plane does not manage its endpoints.
#docs Services without selectors
kubectl apply -f - <<'EOF'
apiVersion: v1
kind: Service
metadata:
  name: __NAME__
  namespace: __NS__
spec:
  ports:
  - name: https
    protocol: TCP
    port: __PORT__
    targetPort: 443
EOF

# Create an EndpointSlice with one endpoint for each host
# The label links it to the Service, and the port must have the same name as the Service's port.
#docs Services without selectors
kubectl apply -f - <<'EOF'
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata:
  name: __NAME__-1
  namespace: __NS__
  labels:
    kubernetes.io/service-name: __NAME__
addressType: IPv4
ports:
- name: https
  protocol: TCP
  port: 443
endpoints:
- addresses:
  - __A__
- addresses:
  - __B__
EOF

# Verify that the Service has both endpoints and accepts connections
# Both addresses must be listed with port 443, and the selector must be `<none>`.
kubectl describe service __NAME__ -n __NS__
#> ^(?:Selector|Port|Endpoints):
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -- nc -zv -w 3 __NAME__.__NS__ __PORT__ 2>&1
#> open
