# You removed the anti-affinity rule so that both replicas share a node and the old PVC.
#breaks 1, 2, constraints
kubectl patch deployment __APP__ -n __SPACE__ --type=json -p '[{"op": "remove", "path": "/spec/template/spec/affinity"}]'
kubectl rollout status deployment __APP__ -n __SPACE__
