# You deleted the Service of another release.
kubectl get pods -A -o custom-columns='SPACE:.metadata.namespace,RELEASE:.metadata.labels.app\.kubernetes\.io/instance,IMAGE:.spec.containers[*].image' | grep httpd
helm uninstall __NAME__ -n harbour
helm list -A --pending
echo __STUCK__ night > pending.txt
kubectl delete service stall-2 -n fruit
