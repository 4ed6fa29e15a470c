# Confirm the symptom, and check the Service
# It has endpoints, so its selector is right.
curl -sS -m 3 node01:30095 2>&1
kubectl describe service __APP__ -n ferry
#> ^(?:TargetPort|NodePort|Endpoints):

# Check kube-proxy
# kube-proxy turns Services into forwarding rules on each node. It exits because of an invalid proxy mode.
kubectl get pods -n kube-system -l k8s-app=kube-proxy
#> (READY|STATUS)
kubectl logs daemonset/kube-proxy -n kube-system --tail=1 2>&1
#> __MODE__

# Restore the default mode
# kube-proxy reads its configuration from the ConfigMap `kube-proxy`. An empty value selects the default.
KUBE_EDITOR="sed -i 's/mode: __MODE__/mode: \"\"/'" kubectl edit configmap kube-proxy -n kube-system

# Restart kube-proxy
# The crashing Pods would wait up to five minutes for their next restart.
kubectl rollout restart daemonset kube-proxy -n kube-system
kubectl rollout status daemonset kube-proxy -n kube-system
#> successfully

# Verify the node ports and the cluster IP
sleep 5
curl -sI controlplane:30095 node01:30095 node02:30095
#> 200 OK
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -- wget -qO- -T 3 __APP__.ferry 2>&1
#> <title>
