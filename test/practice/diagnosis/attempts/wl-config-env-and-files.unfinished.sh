# Four items are done. The Secret is not mounted yet, so the lists of volumes and mounts have one of their two entries.
kubectl -n patisserie create configmap oven --from-file=oven.properties --from-literal=fan=full
kubectl -n patisserie create secret generic pantry --from-file=password=pantry.pass
kubectl -n patisserie set env deployment baker --from=configmap/oven --keys=fan
kubectl -n patisserie patch deployment baker -p '{"spec":{"template":{"spec":{"volumes":[{"name":"conf","configMap":{"name":"oven"}}],"containers":[{"name":"baker","volumeMounts":[{"name":"conf","mountPath":"/etc/oven"}]}]}}}}'
kubectl -n patisserie rollout status deployment baker
