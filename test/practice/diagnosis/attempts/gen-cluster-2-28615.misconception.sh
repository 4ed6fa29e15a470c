# The API server's serving certificate (apiserver) was renewed instead of apiserver-kubelet-client; a copy of the old
# files is in /root/pki-old.
ssh controlplane
sudo cp -a /etc/kubernetes/pki /root/pki-old
sudo kubeadm certs renew apiserver
sudo openssl x509 -in /etc/kubernetes/pki/apiserver.crt -noout -enddate
exit
