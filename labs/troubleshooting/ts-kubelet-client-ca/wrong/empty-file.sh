# You created an empty file at the configured path, which is not a valid CA bundle.
#breaks 1, 2
ssh __NODE__ "sudo touch /etc/kubernetes/pki/__TYPO__ && sudo systemctl restart kubelet"
sleep 60
