apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: __UDP__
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
        - {protocol: UDP, port: 8080}
