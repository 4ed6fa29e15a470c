description: You created the IngressClass for a controller that does not exist.
breaks: [1]
before: |
  kubectl apply -f - <<'EOF'
  apiVersion: networking.k8s.io/v1
  kind: IngressClass
  metadata: {name: __CLASS__}
  spec: {controller: example.com/ingress}
  EOF
replace:
  - from: "kubectl patch ingress tea -n bar -p '{\"spec\":{\"ingressClassName\":\"edge\"}}'\n"
    to: ''
