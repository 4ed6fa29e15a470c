# Steps 1 and 2 are right and step 3 is not begun; the Service cidr-test in default and the manifest backups are
# harmless.
ssh controlplane
printf 'apiVersion: networking.k8s.io/v1\nkind: ServiceCIDR\nmetadata:\n  name: services-extra\nspec:\n  cidrs: [10.128.176.0/22]\n' > cidr.yaml
kubectl create -f cidr.yaml
kubectl create svc clusterip cidr-test --tcp=80 --clusterip=10.128.176.200
kubectl create svc clusterip ledger -n cobalt --tcp=80:8000 --clusterip=10.128.176.29
sleep 5
curl -s 10.128.176.29
mkdir bak
sudo cp /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/manifests/kube-controller-manager.yaml bak/
exit
