# You changed only the flags, so the new Service gets an address from the old range.
#breaks 2
ssh controlplane "sudo sed -i 's,--service-cluster-ip-range=.*,--service-cluster-ip-range=__NET__.0.0/16,' /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/manifests/kube-controller-manager.yaml"
sleep 60
kubectl expose deployment timetable -n __NS__ --name=timetable-new --port=80
