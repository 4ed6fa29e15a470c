# yaml-language-server: $schema=../../fault.schema.json
id: kubelet-api-binding
layer: control-plane
title: The API server has no permission to use the kubelet API
symptom: logs
observed: {as: logs-fail}
passage: rbac#create-roles-and-bindings-with-kubectl
inject:
  - kubectl delete clusterrolebinding kubeadm:apiserver-kubelet-client
evidence:
  run: kubectl auth can-i get nodes --subresource=proxy --as=kube-apiserver-kubelet-client
  pattern: ^no
investigation: |
  # Check the permissions of the user in the error
  # This is the API server's identity. The ClusterRole for the kubelet API exists, but nothing binds it.
  kubectl auth can-i get nodes --subresource=proxy --as=kube-apiserver-kubelet-client 2>&1 || true
  #> ^no
  kubectl get clusterroles,clusterrolebindings -o name | grep -i kubelet
repair: |
  # Bind the ClusterRole to the API server's user
  kubectl create clusterrolebinding kubeadm:apiserver-kubelet-client \
    --clusterrole=system:kubelet-api-admin --user=kube-apiserver-kubelet-client
explanation: >-
  The Forbidden error names the user `kube-apiserver-kubelet-client`, not you. A kubelet authorizes each request of the
  API server, which needs the ClusterRole `system:kubelet-api-admin`.
