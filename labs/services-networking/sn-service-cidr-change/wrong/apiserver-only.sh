# You did not change the flag of kube-controller-manager.
ssh controlplane "sudo sed -i 's,--service-cluster-ip-range=.*,--service-cluster-ip-range=__NET__.0.0/16,' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 60
cat <<'EOF' | kubectl apply -f -
apiVersion: networking.k8s.io/v1
kind: ServiceCIDR
metadata:
  name: __RANGE__
spec:
  cidrs: [__NET__.0.0/16]
EOF
kubectl expose deployment timetable -n __NS__ --name=timetable-new --port=80 --cluster-ip=__NET__.0.80
