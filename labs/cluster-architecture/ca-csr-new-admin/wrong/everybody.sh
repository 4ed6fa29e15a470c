# You granted cluster-admin to all authenticated users.
#breaks 1, 3, constraints
kubectl create clusterrolebinding everybody --clusterrole=cluster-admin --group=system:authenticated
