description: The second response is the one to an anonymous request, which has no valid token.
breaks: [3]
after: |
  kubectl exec __POD__ -n __NS__ -- curl -sk https://kubernetes.default.svc/api/v1/namespaces/__NS__/__DENIED__ > denied.json
