kubectl debug __POD__ -n arcade -q --image=busybox:1.37 --target=app -c inspector -- sleep 600
sleep 5
kubectl exec __POD__ -n arcade -c inspector -- cat /proc/1/root/run/app/session-id > session-id.txt
