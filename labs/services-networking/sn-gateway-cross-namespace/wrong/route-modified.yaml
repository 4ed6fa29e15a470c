description: You removed the hostname from the route, which must not be modified.
breaks: [constraints]
after: |
  kubectl patch httproute supply -n ward --type=json -p '[{"op": "remove", "path": "/spec/hostnames"}]'
