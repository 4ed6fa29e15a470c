# The ServiceAccount was created in default because -n was left out; the ClusterRole and the RoleBinding are right.
kubectl create sa crane-bot
kubectl create clusterrole workload-creator --verb create --resource deploy,sts,ds
kubectl create rolebinding crane-bot -n shipyard --clusterrole workload-creator --serviceaccount shipyard:crane-bot
kubectl auth can-i create deploy -n shipyard --as system:serviceaccount:shipyard:crane-bot
