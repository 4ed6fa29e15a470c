# You granted cluster-admin to all authenticated users.
kubectl create clusterrolebinding everybody --clusterrole=cluster-admin --group=system:authenticated
