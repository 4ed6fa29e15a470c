# You applied the draft with empty rules, which allow all traffic.
kubectl apply -f __WIDE__.yaml
