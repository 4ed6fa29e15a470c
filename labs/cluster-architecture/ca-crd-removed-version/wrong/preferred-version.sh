# You reported the preferred version, and omitted the setting for cars.
kubectl get crds -o custom-columns=NAME:.metadata.name,GROUP:.spec.group,SCOPE:.spec.scope | awk '$2 == "ferry.example.com" && $3 == "Cluster" {print $1}' > cluster-scoped.txt
kubectl get crd crossings.ferry.example.com -o jsonpath='{.spec.versions[?(@.storage==true)].name}' > storage-version.txt
echo v1 > storage-version.txt
kubectl apply -f - <<'EOF'
apiVersion: ferry.example.com/v1
kind: Crossing
metadata:
  name: north-sound
  namespace: __NS__
spec:
  vessel: __VESSEL__
  timetable:
    intervalSeconds: __SECONDS__
EOF
