# Without --target, PID 1 is the ephemeral container's own process.
kubectl debug __POD__ -n arcade -q --image=busybox:1.37 -c inspector -- sleep 600
sleep 5
kubectl exec __POD__ -n arcade -c inspector -- cat /proc/1/root/run/app/session-id > session-id.txt
