# You used the selector app=seeds, which also matches the preview Pod.
#breaks 3
kubectl get services -A | awk '/:__PORT__\// {print $1 "/" $2}' > previous.txt
kubectl patch service __OLD__ -n __OLDNS__ -p '{"spec":{"type":"ClusterIP"}}'
kubectl create service nodeport seeds -n __NS__ --tcp=80:8080 --node-port=__PORT__
