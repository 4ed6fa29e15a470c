# The rule applies only to Pods of the same revision, so an old and a new Pod can share a node.
kubectl apply -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: __APP__
  namespace: airfield
spec:
  replicas: __COUNT__
  selector:
    matchLabels: {app: __APP__}
  template:
    metadata:
      labels: {app: __APP__}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              matchLabelKeys: [pod-template-hash]
              labelSelector:
                matchLabels: {app: __APP__}
      containers:
        - name: __APP__
          image: nginx:1.29
EOF
kubectl get pods -n airfield -o wide
