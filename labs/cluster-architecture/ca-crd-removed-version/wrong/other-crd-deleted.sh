# You deleted another CRD of the group, which also deletes all of its objects.
kubectl get crds -o custom-columns=NAME:.metadata.name,GROUP:.spec.group,SCOPE:.spec.scope | awk '$2 == "ferry.example.com" && $3 == "Cluster" {print $1}' > cluster-scoped.txt
kubectl get crd crossings.ferry.example.com -o jsonpath='{.spec.versions[?(@.storage==true)].name}' > storage-version.txt
kubectl explain crossing.spec
kubectl explain crossing.spec.timetable
kubectl apply -f - <<'EOF'
apiVersion: ferry.example.com/v1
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
kubectl delete crd bookings.ferry.example.com
