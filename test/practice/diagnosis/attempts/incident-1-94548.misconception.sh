# The missing file was created under /run, which works now but is lost at a reboot; resolvConf in the kubelet's
# config.yaml is unchanged.
ssh node02
sudo mkdir -p /run/resolvconf
sudo cp /run/systemd/resolve/resolv.conf /run/resolvconf/resolv.conf
sudo systemctl restart kubelet
exit
sleep 45
kubectl get pods -o wide
#finish
ssh node02 sudo sed -i s,/run/resolvconf/,/run/systemd/resolve/, /var/lib/kubelet/config.yaml
ssh node02 sudo systemctl restart kubelet
