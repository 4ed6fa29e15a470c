# Find the directory that the kubelet watches
# `/etc/kubernetes/manifests` is only the kubeadm default.
ssh __NODE__ sudo grep staticPodPath /var/lib/kubelet/config.yaml

# Write the manifest in that directory
# Give the Pod a label, so that a Service can select it. See `kubectl explain pod.spec.containers.resources`.
#docs Filesystem-hosted static Pod manifest
ssh __NODE__ sudo tee __FOLDER__/beacon.yaml <<'EOF'
apiVersion: v1
kind: Pod
metadata:
  name: beacon
  labels:
    run: beacon
spec:
  containers:
  - name: beacon
    image: __IMAGE__
    ports:
    - containerPort: 80
    resources:
      requests:
        cpu: 50m
EOF

# Expose the mirror Pod
# Its name ends with the name of the node.
sleep 20
kubectl get pods
#> beacon-__NODE__
kubectl expose pod beacon-__NODE__ --name=beacon-svc --type=NodePort --port=80

# Verify the mirror Pod, and that the Service responds
# There must be one Pod, which is controlled by the node.
kubectl describe pods
#> ^Name:|^Controlled By:|Image:|^ +Port:|cpu:
kubectl get service beacon-svc
#> (TYPE|PORT\(S\))
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -- wget -qO- -T 3 beacon-svc
#> <h1>|<title>It works
