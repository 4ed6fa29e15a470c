# Uses the other served version, and finds the scope through discovery.
kubectl api-resources --api-group=ferry.example.com --namespaced=false -o name > cluster-scoped.txt
echo v1beta2 > storage-version.txt
kubectl apply -f - <<'EOF'
apiVersion: ferry.example.com/v1beta2
kind: Crossing
metadata:
  name: north-sound
  namespace: __NS__
spec:
  vessel: __VESSEL__
  deck: Mixed
  timetable:
    intervalSeconds: __SECONDS__
EOF
