# The routes also attach to the HTTP listener, where they override the redirect.
kubectl apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: www
  namespace: __NS__
spec:
  parentRefs:
    - {name: entrance}
  hostnames: [www.__DOMAIN__]
  rules:
    - matches:
        - path: {type: PathPrefix, value: /}
      backendRefs:
        - {name: brochure, port: 80}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: api
  namespace: __NS__
spec:
  parentRefs:
    - {name: entrance}
  hostnames: [api.__DOMAIN__]
  rules:
    - matches:
        - path: {type: PathPrefix, value: /tickets}
      backendRefs:
        - {name: tickets, port: __PORT__}
    - matches:
        - path: {type: Exact, value: /tides}
      backendRefs:
        - {name: tides, port: 8080}
EOF
kubectl delete ingress visitors -n __NS__
