# Writes the corrected manifest elsewhere and moves it into place.
ssh controlplane "sudo sed 's/kube-scheduler:.*/kube-scheduler:v__K8S_VERSION__/' /etc/kubernetes/manifests/kube-scheduler.yaml > /tmp/kube-scheduler.yaml; sudo mv /tmp/kube-scheduler.yaml /etc/kubernetes/manifests/"
