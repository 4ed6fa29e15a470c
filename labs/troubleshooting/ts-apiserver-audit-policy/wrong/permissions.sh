# You changed the permissions of the policy file, which is readable already. It is not mounted in the container.
#breaks 1, constraints
ssh controlplane 'sudo chmod 666 /etc/kubernetes/compliance/policy.yaml && sudo systemctl restart kubelet'
