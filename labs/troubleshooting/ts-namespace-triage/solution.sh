# Find the container that exceeds its memory limit
# Containers of both `maps` and `signals` restart with exit code 137 (SIGKILL). Only `__KILLED__` has the reason `OOMKilled`.
kubectl get pods -n __NS__
#> (READY|STATUS)
kubectl describe pod -n __NS__ -l app=maps
#> ^  (?:__KILLED__|__OTHER__):|Last State|Reason: +OOM|Exit Code
kubectl describe pod -n __NS__ -l app=signals
#> ^  relay:|Last State|Reason: +Error|Exit Code

# Find the init container that fails
# `fetch` completed, so the exit code of `validate` is the one to report.
kubectl describe pod -n __NS__ -l app=planner
#> ^Init Containers|^  (?:fetch|validate):|Exit Code

# Write both answers
echo __KILLED__ > container.txt
echo __CODE__ > exit-code.txt

# Find out why dispatch cannot start
# The Pod reads the key `radio-token`, but the key in the Secret has an underscore.
kubectl describe pod -n __NS__ -l app=dispatch
#> (Error: couldn't find key.*)
kubectl describe secret dispatch -n __NS__
#> bytes

# Rename the key
# Leave the value as it is, because it is already encoded in base64. The kubelet retries by itself.
KUBE_EDITOR="sed -i 's/^  radio_token:/  radio-token:/'" kubectl edit secret dispatch -n __NS__

# Verify both files and the dispatch Pod
# The decoded token must be plain text, not base64 again.
sleep 20
cat container.txt exit-code.txt
kubectl get pods -n __NS__ -l app=dispatch
#> 1/1 +Running
kubectl get secret dispatch -n __NS__ -o jsonpath='{.data.radio-token}' | base64 -d
