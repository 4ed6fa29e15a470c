# You applied the draft whose selectors are combined with OR, which allows the whole namespace.
#breaks 2, constraints
kubectl apply -f __JOINED__.yaml
