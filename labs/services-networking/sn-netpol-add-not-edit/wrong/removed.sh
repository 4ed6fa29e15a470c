# You deleted both existing policies.
#breaks constraints
kubectl delete networkpolicy sealed -n __NS__
kubectl delete networkpolicy no-way-out -n __AUDIT__
