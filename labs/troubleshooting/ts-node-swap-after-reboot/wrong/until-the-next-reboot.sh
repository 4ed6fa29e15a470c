# Swap is still in /etc/fstab, so it is enabled again at the next reboot.
#breaks 2
ssh __NODE__ sudo swapoff -a
kubectl wait --for=condition=Ready node/__NODE__ --timeout=60s
