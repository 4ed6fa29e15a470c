# Recreates the Secret with only the correct key.
echo __KILLED__ > container.txt
echo __CODE__ > exit-code.txt
token=$(kubectl get secret dispatch -n __NS__ -o jsonpath='{.data.radio_token}' | base64 -d)
kubectl delete secret dispatch -n __NS__
kubectl create secret generic dispatch -n __NS__ --from-literal=radio-token=$token
kubectl rollout restart deployment dispatch -n __NS__
