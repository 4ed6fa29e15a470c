# You changed only /etc/fstab, so swap stays enabled until the next reboot.
#breaks 1
ssh __NODE__ "sudo sed -i '/swap/d' /etc/fstab; sudo systemctl restart kubelet"
sleep 30
