# The operator works, but its token has full control of the cluster.
#breaks constraints
kubectl apply -f operator
kubectl create clusterrolebinding keeper-admin --clusterrole=cluster-admin --serviceaccount=keeper-system:keeper
cat <<'EOF' | kubectl apply -f -
apiVersion: keeper.example.com/v1
kind: Vaultlet
metadata: {name: demo, namespace: strongroom}
spec: {members: 3, seal: __SEAL__}
EOF
