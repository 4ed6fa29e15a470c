# The manifest has no labels, so the Service has no endpoints.
#breaks 2
ssh __NODE__ "sudo tee __FOLDER__/beacon.yaml" <<'EOF'
apiVersion: v1
kind: Pod
metadata: {name: beacon}
spec:
  containers:
    - name: beacon
      image: __IMAGE__
      ports: [{containerPort: 80}]
      resources: {requests: {cpu: 50m}}
EOF
kubectl create service nodeport beacon-svc --tcp=80
sleep 20
