# Applies the manifest as it is, corrects the ConfigMap, and uses /etc/modules.
ssh controlplane cat /opt/flannel/kube-flannel.yml | kubectl apply -f -
sleep 30
kubectl get configmap kube-flannel-cfg -n kube-flannel -o yaml | sed 's,10.244.0.0,10.120.0.0,' | kubectl replace -f -
ssh node01 'echo br_netfilter | sudo tee -a /etc/modules && sudo modprobe br_netfilter'
kubectl delete pods -n kube-flannel --all
