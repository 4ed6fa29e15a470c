# You used the name of the Pod instead of its hostname.
kubectl apply -f - <<'EOF'
apiVersion: v1
kind: Pod
metadata:
  name: line-c
  namespace: exchange
  labels: {app: trunk}
spec:
  hostname: __NEW__
  subdomain: trunks
  containers:
    - name: line
      image: nginx:1.29
EOF
ip=$(kubectl get pod switchboard -n __NS__ -o jsonpath='{.status.podIP}')
cat > names.txt <<EOF
directory.__NS__.svc.cluster.local
_lookup._tcp.directory.__NS__.svc.cluster.local
line-b.trunks.exchange.svc.cluster.local
$(echo "$ip" | tr . -).__NS__.pod.cluster.local
EOF
