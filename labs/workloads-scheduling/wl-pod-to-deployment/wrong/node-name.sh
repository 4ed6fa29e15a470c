# You copied nodeName from the running Pod into the template.
kubectl apply -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: sorter
  namespace: post-office
spec:
  replicas: __COUNT__
  selector:
    matchLabels: {app: sorter}
  template:
    metadata:
      labels: {app: sorter, tier: mail}
    spec:
      nodeName: node01
      containers:
        - name: sorter
          image: nginx:1.29
          env:
            - {name: DISTRICT, value: riverside}
          volumeMounts:
            - {name: routes, mountPath: /etc/routes}
      volumes:
        - name: routes
          configMap: {name: routes}
EOF
kubectl rollout status deployment sorter -n post-office
kubectl delete pod sorter -n post-office
kubectl get pod stamper -n post-office -o yaml | sed 's/value: economy/value: __RATE__/' > stamper.yaml
kubectl replace --force -f stamper.yaml
