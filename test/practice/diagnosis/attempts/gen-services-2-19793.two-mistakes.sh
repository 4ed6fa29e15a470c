# The Service's target port is 80 instead of 8000, and in kube-controller-manager.yaml --cluster-cidr was changed
# instead of --service-cluster-ip-range.
ssh controlplane
kubectl apply -f - <<EOF
apiVersion: networking.k8s.io/v1
kind: ServiceCIDR
metadata:
  name: services-extra
spec:
  cidrs:
  - 10.128.176.0/22
EOF
kubectl -n cobalt expose deploy ledger --port=80 --cluster-ip=10.128.176.29
cd /etc/kubernetes/manifests
sudo sed -i 's#10.96.0.0/12#10.128.176.0/22#' kube-apiserver.yaml
sudo sed -i 's#--cluster-cidr=.*#--cluster-cidr=10.128.176.0/22#' kube-controller-manager.yaml
sleep 90
kubectl -n kube-system get pods | grep controlplane
exit
