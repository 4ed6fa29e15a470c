apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: __TEAM__
  namespace: clinic
spec:
  podSelector:
    matchLabels: {app: charts}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels: {team: storage}
          podSelector:
            matchLabels: {app: backup}
      ports:
        - {protocol: TCP, port: 8080}
