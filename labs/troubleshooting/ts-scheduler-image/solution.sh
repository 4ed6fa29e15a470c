kubectl describe pod -n __NS__ -l app=trays | tail -n 3
kubectl get pods -n kube-system -l tier=control-plane
kubectl describe pod -n kube-system kube-scheduler-controlplane | tail -n 5
ssh controlplane "sudo grep image: /etc/kubernetes/manifests/*.yaml"
ssh controlplane "sudo sed -i 's/kube-scheduler:.*/kube-scheduler:v__K8S_VERSION__/' /etc/kubernetes/manifests/kube-scheduler.yaml"
sleep 30
kubectl rollout status deployment trays -n __NS__
