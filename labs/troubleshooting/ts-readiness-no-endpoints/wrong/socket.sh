# You used a TCP probe, which verifies only that the port is open.
#breaks 2
kubectl patch deployment __APP__ -n __NS__ --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/readinessProbe","value":{"tcpSocket":{"port":8080}}}]'
kubectl rollout status deployment __APP__ -n __NS__ --timeout=3m
