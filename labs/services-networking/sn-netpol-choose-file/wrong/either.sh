# You applied the draft whose selectors are combined with OR, which allows the whole namespace.
kubectl apply -f __JOINED__.yaml
