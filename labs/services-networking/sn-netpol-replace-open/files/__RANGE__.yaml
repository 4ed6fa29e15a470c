apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: __RANGE__
  namespace: clinic
spec:
  podSelector:
    matchLabels: {app: charts}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: offsite}
          podSelector:
            matchLabels: {app: backup}
      ports:
        - {protocol: TCP, port: 8080, endPort: 8089}
