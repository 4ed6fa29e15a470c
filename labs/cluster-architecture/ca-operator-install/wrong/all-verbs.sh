# You also allowed the operator to delete StatefulSets.
#breaks constraints
kubectl apply -f operator/1-crd.yaml
kubectl wait --for=condition=Established crd/vaultlets.keeper.example.com
cat <<'EOF' | kubectl apply -f -
apiVersion: keeper.example.com/v1
kind: Vaultlet
metadata: {name: demo, namespace: strongroom}
spec: {members: 3, seal: __SEAL__}
EOF
kubectl apply -f operator/2-rights.yaml -f operator/3-operator.yaml
kubectl create clusterrole keeper-sets --verb='*' --resource=statefulsets.apps
kubectl create clusterrolebinding keeper-sets --clusterrole=keeper-sets --serviceaccount=keeper-system:keeper
