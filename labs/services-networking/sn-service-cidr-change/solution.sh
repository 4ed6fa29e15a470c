# Change the range in both static Pod manifests
# The kubelet restarts both components, so the API server is briefly unavailable.
ssh controlplane "sudo sed -i 's,--service-cluster-ip-range=.*,--service-cluster-ip-range=__NET__.0.0/16,' /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/manifests/kube-controller-manager.yaml"
sleep 60

# Create the ServiceCIDR
# The flag does not change the existing ServiceCIDR `kubernetes`, so the new range needs its own.
#docs Adding a new ServiceCIDR
kubectl apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: ServiceCIDR
metadata:
  name: __RANGE__
spec:
  cidrs:
  - __NET__.0.0/16
EOF

# Expose the Deployment with an address in the new range
# With two ServiceCIDRs, a Service can get an address from either. Request any free one.
kubectl expose deployment timetable -n __NS__ --name=timetable-new --port=80 --cluster-ip=__NET__.0.80

# Verify the Services, the request and both flags
sleep 5
kubectl get services -n __NS__
#> (CLUSTER-IP)
ssh controlplane curl -sI __NET__.0.80
#> 200 OK
ssh controlplane "ps -ef | grep service-cluster-ip-range"
#> (kube-apiserver|kube-controller-manager) .*(--service-cluster-ip-range=\S+)
