# The Pods run on another node, but node01 is still under disk pressure.
#breaks 1
kubectl patch deployment press -n batch --type=json -p '[{"op": "remove", "path": "/spec/template/spec/nodeSelector"}]'
kubectl delete pods -n batch --field-selector status.phase=Failed
sleep 30
