# You scaled down the Deployment of the pending release.
kubectl get pods -A -o custom-columns='SPACE:.metadata.namespace,RELEASE:.metadata.labels.app\.kubernetes\.io/instance,IMAGE:.spec.containers[*].image' | grep httpd
helm uninstall __NAME__ -n harbour
helm list -A --pending
echo __STUCK__ night > pending.txt
kubectl scale deployment stall-5 -n night --replicas=0
