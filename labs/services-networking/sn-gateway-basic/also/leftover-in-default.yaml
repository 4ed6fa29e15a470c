description: A route in another namespace names a Gateway of its own namespace, so it is not attached.
after: |
  kubectl apply -f - <<'EOF'
  apiVersion: gateway.networking.k8s.io/v1
  kind: HTTPRoute
  metadata: {name: bistro, namespace: default}
  spec: {parentRefs: [{name: bistro-gw}], rules: [{backendRefs: [{name: drinks, port: 8080}]}]}
  EOF
