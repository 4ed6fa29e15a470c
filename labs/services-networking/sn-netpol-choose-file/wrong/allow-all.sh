# You applied the draft with empty rules, which allow all traffic.
#breaks 2, constraints
kubectl apply -f __WIDE__.yaml
