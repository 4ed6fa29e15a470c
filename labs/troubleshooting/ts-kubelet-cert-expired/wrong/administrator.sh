# You gave the kubelet the admin credentials, and with them cluster-admin permissions.
#breaks 2, constraints
ssh controlplane "sudo cat /etc/kubernetes/admin.conf" > admin.conf
scp admin.conf __NODE__:
ssh __NODE__ "sudo cp admin.conf /etc/kubernetes/kubelet.conf; sudo systemctl restart kubelet"
sleep 60
