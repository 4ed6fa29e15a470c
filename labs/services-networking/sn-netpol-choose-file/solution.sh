# Find the port that the Pods listen on
# Policies apply after the Service's address is translated, so they must allow the target port.
kubectl describe service props -n __BACK__
#> ^(?:Port|TargetPort):

# Rule out the files with the wrong ports
# `__PORTED__.yaml` allows the Service port. `__WIDE__.yaml` names no port: its rules are empty, and allow everything.
grep port: __JOINED__.yaml __PORTED__.yaml __FITS__.yaml __WIDE__.yaml
grep -A 1 gress: __WIDE__.yaml

# Compare the other two files
# In `__JOINED__.yaml`, the dash before `podSelector` starts a second entry, and either entry is enough. In `__FITS__.yaml`, both selectors must match.
grep -A 6 from: __JOINED__.yaml
grep -A 6 from: __FITS__.yaml

# Apply the file that allows only the required traffic
kubectl apply -f __FITS__.yaml

# Verify that only the usher Pod can connect
# The rule must have one port, and both selectors under one `From`.
kubectl describe networkpolicy -n __BACK__
#> ^Name:|^    [^<]
kubectl get pods -n __FRONT__ --show-labels
#> (LABELS)
kubectl exec usher -n __FRONT__ -- wget -qO- -T 3 props.__BACK__
kubectl exec guest -n __FRONT__ -- wget -qO- -T 3 props.__BACK__ 2>&1 || true
#> timed out
