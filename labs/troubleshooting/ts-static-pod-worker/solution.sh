# Look for the mirror Pod
# Its name ends with the node's name. If it exists, the kubelet has loaded a manifest, and the status shows why the container does not start.
kubectl get pod foghorn-__NODE__ -n default 2>&1

# Check which files the kubelet loads
# It loads every file in `staticPodPath`, whatever its extension.
ssh __NODE__ sudo grep staticPodPath /var/lib/kubelet/config.yaml
ssh __NODE__ ls /etc/kubernetes/manifests

# Read the manifest and the kubelet's log
# The kubelet logs the directory that it watches, files that it cannot parse, and images that it cannot pull.
ssh __NODE__ sudo cat /etc/kubernetes/manifests/foghorn.yaml
#> .
ssh __NODE__ "sudo journalctl -u kubelet | grep -e 'static pod path' -e foghorn | tail -1"
#> ("Adding static pod path".*)|(couldn't parse as pod.*context\))|(Back-off pulling image [^ ]*[^ :])

# __ACTION__
# __FINDING__
ssh __NODE__ 'cd /etc/kubernetes/manifests && __REPAIR__'

# Verify that the kubelet starts at boot, and that the Pod runs
sleep 40
ssh __NODE__ systemctl is-enabled kubelet
kubectl get pod foghorn-__NODE__ -n default
#> 1/1 +Running
kubectl describe pod foghorn-__NODE__ -n default
#> Image: |CHANNEL
