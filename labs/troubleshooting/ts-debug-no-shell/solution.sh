# Try to read the file with kubectl exec
# `kubectl exec` can run only programs from the container's image.
kubectl exec __POD__ -n arcade -c app -- cat /run/app/session-id 2>&1
#> (exec: "cat": executable file not found[^:]*)

# Add an ephemeral container
# `--target` joins the process namespace of `app`, and `-c` names the new container.
# The profile `general` lets it read the files of another user's process.
#docs Debugging with an ephemeral debug container
kubectl debug __POD__ -n arcade --image=busybox:1.37 --target=app --profile=general -c inspector -- sleep 3600 2>&1

# Find the application's process
# It is PID 1, so `/proc/1/root` leads to its file system.
sleep 5
kubectl exec __POD__ -n arcade -c inspector -- ps

# Copy the session ID
kubectl exec __POD__ -n arcade -c inspector -- cat /proc/1/root/run/app/session-id > session-id.txt

# Verify the file, and that the Pod was not restarted
cat session-id.txt
kubectl get pod __POD__ -n arcade
