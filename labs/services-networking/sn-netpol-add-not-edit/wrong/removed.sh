# You deleted both existing policies.
kubectl delete networkpolicy sealed -n __NS__
kubectl delete networkpolicy no-way-out -n __AUDIT__
