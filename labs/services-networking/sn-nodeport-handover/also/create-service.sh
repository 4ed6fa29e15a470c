# Creates the Service with its node port, and then corrects the selector.
kubectl get services -A | awk '/:__PORT__\// {print $1 "/" $2}' > previous.txt
kubectl get service __OLD__ -n __OLDNS__ -o yaml | sed 's/type: NodePort/type: ClusterIP/' | kubectl replace -f -
kubectl create service nodeport seeds -n __NS__ --tcp=80:8080 --node-port=__PORT__
kubectl set selector service seeds -n __NS__ app=seeds,track=stable
