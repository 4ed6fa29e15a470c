# You recreated the Service, for which kube-proxy programs no rules either.
#breaks 1, constraints
kubectl delete service __APP__ -n ferry
kubectl expose deployment __APP__ -n ferry --port=80 --type=NodePort
sleep 30
