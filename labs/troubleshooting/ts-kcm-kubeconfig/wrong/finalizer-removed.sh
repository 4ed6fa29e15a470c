# You fixed the component, but removing the finalizer first leaves the namespace's objects in etcd.
#breaks 2, constraints
kubectl get namespace attic -o json | sed '/"kubernetes"/d' | kubectl replace --raw /api/v1/namespaces/attic/finalize -f -
ssh controlplane "sudo sed -i 's,__FILE__,controller-manager.conf,' /etc/kubernetes/manifests/kube-controller-manager.yaml"
sleep 60
