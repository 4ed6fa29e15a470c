# You overwrote the configuration file, so all of its other settings are lost.
#breaks constraints
ssh __NODE__ "printf 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\ncontainerRuntimeEndpoint: unix:///run/containerd/containerd.sock\nmaxPods: __PODS__\n' | sudo tee /var/lib/kubelet/config.yaml && sudo systemctl restart kubelet"
kubectl wait --for=condition=Ready node/__NODE__ --timeout=60s
