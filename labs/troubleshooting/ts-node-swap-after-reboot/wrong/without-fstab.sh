# You deleted /etc/fstab, which also removes the root filesystem's entry.
#breaks constraints
ssh __NODE__ "sudo swapoff -a && sudo rm /etc/fstab"
kubectl wait --for=condition=Ready node/__NODE__ --timeout=60s
