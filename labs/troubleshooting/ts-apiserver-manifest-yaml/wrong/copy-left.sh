# A backup of the broken manifest is left in the manifest directory.
#breaks constraints
ssh controlplane "cd /etc/kubernetes/manifests; sudo cp kube-apiserver.yaml kube-apiserver.yaml.bak; sudo sed -i -e 's/^ *- --request-timeout/    - --request-timeout/' -e 's/^kind: pod/kind: Pod/' kube-apiserver.yaml"
sleep 40
