# You referred to a Secret in another namespace without a ReferenceGrant.
kubectl get secret __SECRET__ -n post -o yaml | sed "s/namespace: post/namespace: default/; /uid:/d; /resourceVersion:/d" | kubectl create -f -
kubectl apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: parcel-gw
  namespace: post
spec:
  gatewayClassName: edge
  listeners:
    - name: https
      protocol: HTTPS
      port: 443
      hostname: __HOST__
      tls:
        mode: Terminate
        certificateRefs:
          - name: __SECRET__
            namespace: default
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: parcel-route
  namespace: post
spec:
  parentRefs:
    - name: parcel-gw
  hostnames: [__HOST__]
  rules:
    - matches:
        - path: {type: PathPrefix, value: /letters}
      backendRefs:
        - {name: letters, port: 8080}
    - matches:
        - path: {type: PathPrefix, value: /parcels}
      backendRefs:
        - {name: parcels, port: 8080}
EOF
kubectl delete ingress parcel -n post
