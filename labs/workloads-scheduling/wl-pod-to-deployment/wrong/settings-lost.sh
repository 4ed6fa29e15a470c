# You recreated stamper without its labels, resource requests and other variables.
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
kubectl delete pod stamper -n post-office
kubectl run stamper -n post-office --image=nginx:1.29 --env=RATE=__RATE__
