# The file contains a paraphrase instead of the log line.
#breaks 1
ssh controlplane "echo 'unknown admission plugin __WRONG__' > /opt/report/apiserver-error.txt"
ssh controlplane "sudo sed -i 's/__WRONG__/NodeRestriction/' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 40
