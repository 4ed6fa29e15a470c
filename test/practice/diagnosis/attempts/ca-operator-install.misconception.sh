# The StatefulSet rights were granted by a Role in keeper-system, but the operator needs them cluster-wide; the Vaultlet
# is right.
kubectl apply -f operator/
sleep 20
kubectl -n keeper-system logs deploy/keeper --tail=1
kubectl -n keeper-system create role sts-manager --verb=get,list,watch,create,update --resource=statefulsets
kubectl -n keeper-system create rolebinding sts-manager-rb --role=sts-manager --serviceaccount=keeper-system:keeper
sed -i 's/members: 1/members: 3/' demo.yaml
echo '  seal: shamir' >> demo.yaml
kubectl apply -f demo.yaml
sleep 60
kubectl get vl -n strongroom
