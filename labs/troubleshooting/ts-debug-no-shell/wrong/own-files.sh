# You looked for the file in the ephemeral container's own file system.
kubectl debug __POD__ -n arcade -q --image=busybox:1.37 --target=app -c inspector -- sleep 600
sleep 5
kubectl exec __POD__ -n arcade -c inspector -- cat /run/app/session-id > session-id.txt
