# With the Recreate strategy, Pods of different revisions never run at the same time.
kubectl apply -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: __APP__
  namespace: airfield
spec:
  replicas: __COUNT__
  strategy: {type: Recreate}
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
