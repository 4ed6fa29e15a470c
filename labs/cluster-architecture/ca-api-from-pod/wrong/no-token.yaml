description: You omitted the token from the second request, which is then denied as anonymous.
breaks: [3]
after: |
  kubectl exec __POD__ -n __NS__ -- curl -sk https://kubernetes.default.svc/api/v1/namespaces/__NS__/__DENIED__ > denied.json
