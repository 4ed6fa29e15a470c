# The scheduler runs, but it is one minor version behind.
#breaks 2
ssh controlplane "sudo sed -i 's/kube-scheduler:.*/kube-scheduler:v__K8S_PREVIOUS_MINOR__.0/' /etc/kubernetes/manifests/kube-scheduler.yaml"
sleep 60
