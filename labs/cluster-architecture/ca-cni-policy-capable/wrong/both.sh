# You installed both plugins, so the file names of their CNI configurations decide which one is used.
#breaks constraints
ssh controlplane sed -i s,10.244.0.0/16,10.120.0.0/16, /opt/network/kube-flannel.yml
ssh controlplane kubectl apply -f /opt/network/kube-flannel.yml
ssh controlplane kubectl create -f /opt/network/tigera-operator.yaml
ssh controlplane sed -i s,192.168.0.0/16,10.120.0.0/16, /opt/network/custom-resources.yaml
ssh controlplane kubectl create -f /opt/network/custom-resources.yaml
sleep 120
