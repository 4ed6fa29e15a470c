# Step 1 is right (with matchExpressions); the ReferenceGrant does not exist yet, and the Pod curly and the backup are
# harmless.
kubectl -n infra get gateway town-gw -o yaml > gw-orig.yaml
kubectl -n infra patch gateway town-gw --type=json -p '[{"op":"replace","path":"/spec/listeners/0/allowedRoutes/namespaces","value":{"from":"Selector","selector":{"matchExpressions":[{"key":"gw","operator":"In","values":["public"]}]}}}]'
kubectl label ns ward gw=public
kubectl -n ward run curly --image=nginx:1.29
sleep 15
kubectl -n ward exec curly -- curl -s -m2 stock.store
kubectl explain referencegrant.spec > notes.txt
