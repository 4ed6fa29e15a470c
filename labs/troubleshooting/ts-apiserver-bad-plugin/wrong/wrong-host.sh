# The file is written on the wrong host.
#breaks 1
mkdir -p /tmp/report
ssh controlplane 'sudo crictl logs $(sudo crictl ps -aq --name kube-apiserver | head -n 1)' > /tmp/report/apiserver-error.txt 2>&1
ssh controlplane "sudo sed -i 's/__WRONG__/NodeRestriction/' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 40
