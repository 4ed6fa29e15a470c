# You replaced the node port with an external IP, so the older Service is still exposed.
kubectl get services -A | awk '/:__PORT__\// {print $1 "/" $2}' > previous.txt
kubectl patch service __OLD__ -n __OLDNS__ -p '{"spec":{"type":"ClusterIP","externalIPs":["172.30.1.2"]}}'
kubectl expose deployment seeds -n __NS__ --type=NodePort --port=80 --target-port=8080
kubectl patch service seeds -n __NS__ -p '{"spec":{"ports":[{"port":80,"nodePort":__PORT__}]}}'
