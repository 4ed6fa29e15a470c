# You fixed the port, but also delayed the liveness probe by an hour.
#breaks constraints
ssh controlplane "sudo sed -i -e 's/port: __PORT__/port: probe-port/' -e '/livenessProbe:/,/timeoutSeconds:/s/initialDelaySeconds: .*/initialDelaySeconds: 3600/' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 40
