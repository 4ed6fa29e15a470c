# spruce was applied, in the belief that replies need the Egress type; it blocks all egress of the pricing Pods, and
# birch is the right draft.
diff birch.yaml spruce.yaml
kubectl create -f spruce.yaml
kubectl -n atlas get netpol
