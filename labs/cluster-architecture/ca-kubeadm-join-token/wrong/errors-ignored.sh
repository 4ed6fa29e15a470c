# You ignored the preflight errors, so the abandoned cluster's files stay on the node.
#breaks 1
ssh controlplane sudo kubeadm token create --print-join-command > join.sh
ssh __NODE__ "sudo $(cat join.sh) --ignore-preflight-errors=all"
kubectl wait --for=condition=Ready node/__NODE__ --timeout=90s
kubectl label node __NODE__ role=__ROLE__
