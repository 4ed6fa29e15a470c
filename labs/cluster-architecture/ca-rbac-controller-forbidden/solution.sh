# Read the log of the controller
# `localhost:8080` means that kubectl has no credentials. The ServiceAccount turns off the token.
kubectl logs deploy/trimmer -n lantern --tail=1
#> localhost:8080
kubectl get serviceaccount trimmer -n lantern -o yaml | grep automount

# Mount the token in this Deployment only
# The field in the Pod spec takes precedence over the one in the ServiceAccount. See `kubectl explain pod.spec.automountServiceAccountToken`.
kubectl patch deployment trimmer -n lantern -p '{"spec":{"template":{"spec":{"automountServiceAccountToken":true}}}}'

# Read the log again, and look at the command
# The controller now lacks permissions. `kubectl annotate --all` has to list the Pods and patch each one.
sleep 30
kubectl logs deploy/trimmer -n lantern --tail=1
#> (cannot list resource .*)
kubectl describe deployment trimmer -n lantern | grep annotate

# Grant these permissions in the namespace of the Pods
# A RoleBinding can name a ServiceAccount from another namespace.
kubectl create role trimmer -n __NS__ --verb=list,patch --resource=pods
kubectl create rolebinding trimmer -n __NS__ --role=trimmer --serviceaccount=lantern:trimmer

# Verify the annotations and the permissions
# The log must show that the controller annotates the Pods itself. Its ServiceAccount must be the only subject, with only `list` and `patch` on Pods.
sleep 20
kubectl logs deploy/trimmer -n lantern --tail=1
kubectl auth can-i --list -n __NS__ --as=system:serviceaccount:lantern:trimmer
#> ^((?:[^ cs]|c[^l]|s[^e]|se[^l])\S*) .*(\[.*\])$
kubectl get rolebindings -n __NS__ -o wide
#> (ROLE|USERS|GROUPS|SERVICEACCOUNTS)
