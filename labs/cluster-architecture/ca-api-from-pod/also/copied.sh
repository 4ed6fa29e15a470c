# Uses the address from the environment, skips TLS verification, and copies the files out of the Pod.
kubectl run __POD__ -n __NS__ --image=nginx:1.29 --overrides='{"spec":{"serviceAccountName":"__ACCOUNT__"}}'
kubectl wait --for=condition=Ready pod/__POD__ -n __NS__ --timeout=60s
kubectl exec -i __POD__ -n __NS__ -- bash <<'EOF'
TOKEN=$(cat /var/run/secrets/kubernetes.io/serviceaccount/token)
URL=https://$KUBERNETES_SERVICE_HOST:$KUBERNETES_SERVICE_PORT/api/v1/namespaces/__NS__
curl -sk -H "Authorization: Bearer $TOKEN" $URL/__ALLOWED__ -o /tmp/allowed.json
curl -sk -H "Authorization: Bearer $TOKEN" $URL/__DENIED__/ > /tmp/denied.json
EOF
kubectl cp __NS__/__POD__:tmp/allowed.json allowed.json
kubectl exec __POD__ -n __NS__ -- cat /tmp/denied.json > denied.json
