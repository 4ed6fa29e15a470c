description: You also attached a GRPCRoute to the Gateway.
breaks: [constraints]
after: |
  kubectl apply -f - <<'EOF'
  apiVersion: gateway.networking.k8s.io/v1
  kind: GRPCRoute
  metadata: {name: extra, namespace: bistro}
  spec: {parentRefs: [{name: bistro-gw}], rules: [{backendRefs: [{name: extra, port: 80}]}]}
  EOF
