# You added a flag, but the kubelet still fails to parse the configuration file.
#breaks 1
ssh __NODE__ "echo 'KUBELET_KUBEADM_ARGS=\"--max-pods=__PODS__\"' | sudo tee /var/lib/kubelet/kubeadm-flags.env && sudo systemctl restart kubelet"
sleep 60
