# resolvConf was corrected in the kubelet's config.yaml on node02, but only daemon-reload was run; the kubelet was not
# restarted.
ssh node02
sudo grep -n resolv /var/lib/kubelet/config.yaml
sudo sed -i.bak 's#^resolvConf:.*#resolvConf: /run/systemd/resolve/resolv.conf#' /var/lib/kubelet/config.yaml
sudo systemctl daemon-reload
exit
sleep 30
