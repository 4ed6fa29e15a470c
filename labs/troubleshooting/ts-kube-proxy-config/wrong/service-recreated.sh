# You recreated the Service, for which kube-proxy programs no rules either.
kubectl delete service __APP__ -n ferry
kubectl expose deployment __APP__ -n ferry --port=80 --type=NodePort
sleep 30
