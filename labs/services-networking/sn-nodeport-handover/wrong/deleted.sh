# You deleted the older Service instead of changing its type.
kubectl get services -A | awk '/:__PORT__\// {print $1 "/" $2}' > previous.txt
kubectl delete service __OLD__ -n __OLDNS__
kubectl expose deployment seeds -n __NS__ --type=NodePort --port=80 --target-port=8080
kubectl patch service seeds -n __NS__ -p '{"spec":{"ports":[{"port":80,"nodePort":__PORT__}]}}'
