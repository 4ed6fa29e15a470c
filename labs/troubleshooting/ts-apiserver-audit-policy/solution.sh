ssh controlplane 'sudo crictl logs $(sudo crictl ps -a -q --name kube-apiserver | head -1) 2>&1 | tail -1'
ssh controlplane 'sudo grep audit /etc/kubernetes/manifests/kube-apiserver.yaml'
ssh controlplane "sudo sed -i -e '/^    volumeMounts:/a\    - {name: audit-policy, mountPath: /etc/kubernetes/compliance/policy.yaml, readOnly: true}' -e '/^  volumes:/a\  - {name: audit-policy, hostPath: {path: /etc/kubernetes/compliance/policy.yaml, type: File}}' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 60
kubectl get nodes
