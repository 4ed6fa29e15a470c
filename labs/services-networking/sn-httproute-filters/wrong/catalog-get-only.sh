# You sent only GET requests to catalog.
kubectl apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: to-https
  namespace: museum
spec:
  parentRefs:
    - {name: museum-gw, sectionName: http}
  rules:
    - filters:
        - type: RequestRedirect
          requestRedirect: {scheme: https, statusCode: 301}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: catalog
  namespace: museum
spec:
  parentRefs:
    - {name: museum-gw, sectionName: https}
  rules:
    - matches:
        - path: {type: PathPrefix, value: /__OLD__}
          method: GET
      filters:
        - type: URLRewrite
          urlRewrite:
            path: {type: ReplacePrefixMatch, replacePrefixMatch: /__NEW__}
        - type: RequestMirror
          requestMirror:
            backendRef: {name: catalog-next, port: 80}
      backendRefs:
        - {name: catalog, port: 80}
EOF
