# The ClusterRoleBinding keeper-extra names the ServiceAccount in strongroom instead of keeper-system, and the Vaultlet
# still has members: 1.
cd operator
for f in *.yaml; do kubectl create -f $f; done
cd ..
kubectl create clusterrole keeper-extra --verb=get,list,watch,create,update,patch --resource=statefulsets.apps
kubectl create clusterrolebinding keeper-extra --clusterrole=keeper-extra --serviceaccount=strongroom:keeper
cp demo.yaml my-vault.yaml
echo '  seal: shamir' >> my-vault.yaml
kubectl create -f my-vault.yaml
kubectl -n keeper-system rollout restart deploy keeper
sleep 60
