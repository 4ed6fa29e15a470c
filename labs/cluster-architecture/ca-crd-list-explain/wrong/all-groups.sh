# The list also has the group orchards.example.com.
#breaks 1
kubectl get crd | grep -e NAME -e 'orchard' > crds.txt
kubectl explain plots.spec.irrigation.__FIELD__ --api-version=orchard.example.com/v1 > field.txt
