# The probe's path /ripe is right, but its port was changed to the Service port 80; the container listens on 8080.
kubectl -n vineyard logs deploy/mower | grep endpoint
kubectl -n vineyard get svc
kubectl -n vineyard patch deploy mower -p '{"spec":{"template":{"spec":{"containers":[{"name":"server","readinessProbe":{"httpGet":{"path":"/ripe","port":80}}}]}}}}'
sleep 45
kubectl -n vineyard get pods
