# Mounts the directory instead of the file, and does not wait.
ssh controlplane "sudo sed -i -e '/^    volumeMounts:/a\    - {name: audit-policy, mountPath: /etc/kubernetes/compliance, readOnly: true}' -e '/^  volumes:/a\  - {name: audit-policy, hostPath: {path: /etc/kubernetes/compliance, type: Directory}}' /etc/kubernetes/manifests/kube-apiserver.yaml"
