# You granted only read access, because the log reports the list permission first.
#breaks 2
kubectl apply -f operator
kubectl patch clusterrole keeper --type=json -p '[{"op":"add","path":"/rules/-","value":{"apiGroups":["apps"],"resources":["statefulsets"],"verbs":["get","list","watch"]}}]'
cat <<'EOF' | kubectl apply -f -
apiVersion: keeper.example.com/v1
kind: Vaultlet
metadata: {name: demo, namespace: strongroom}
spec: {members: 3, seal: __SEAL__}
EOF
