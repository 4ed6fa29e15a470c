# You removed the flag, so the API server starts with only the default admission plugins.
#breaks 2
ssh controlplane 'sudo crictl logs $(sudo crictl ps -aq --name kube-apiserver | head -n 1) > /opt/report/apiserver-error.txt 2>&1'
ssh controlplane "sudo sed -i /enable-admission-plugins/d /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 40
