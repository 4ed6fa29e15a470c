# A single route applies all rules to both hosts.
kubectl apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: visitors
  namespace: __NS__
spec:
  parentRefs:
    - {name: entrance, sectionName: https}
  hostnames: [www.__DOMAIN__, api.__DOMAIN__]
  rules:
    - matches:
        - path: {type: PathPrefix, value: /}
      backendRefs:
        - {name: brochure, port: 80}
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
