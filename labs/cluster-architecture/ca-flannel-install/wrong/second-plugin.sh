# You also installed Calico, but a cluster needs exactly one network plugin.
kubectl get configmap kubeadm-config -n kube-system -o yaml | grep podSubnet
ssh controlplane cat /opt/flannel/kube-flannel.yml | sed 's,10.244.0.0/16,10.120.0.0/16,' | kubectl apply -f -
sleep 30
kubectl get pods -n kube-flannel -o wide
ssh node01 'sudo modprobe br_netfilter && echo br_netfilter | sudo tee /etc/modules-load.d/br_netfilter.conf'
kubectl rollout status daemonset kube-flannel-ds -n kube-flannel
kubectl apply -f https://raw.githubusercontent.com/projectcalico/calico/v3.29.1/manifests/calico.yaml
