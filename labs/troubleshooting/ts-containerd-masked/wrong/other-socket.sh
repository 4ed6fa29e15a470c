# You pointed the kubelet to another socket, on which no runtime listens either.
#breaks 1, 2
ssh __NODE__ "sudo sed -i 's,^containerRuntimeEndpoint:.*,containerRuntimeEndpoint: unix:///run/crio/crio.sock,' /var/lib/kubelet/config.yaml && sudo systemctl restart kubelet"
sleep 60
