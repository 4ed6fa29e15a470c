# You added the rule to a running Deployment, whose old Pods then block the rollout.
#breaks 1
kubectl create deployment __APP__ -n airfield --image=nginx:1.29 --replicas=__COUNT__
kubectl rollout status deployment __APP__ -n airfield
kubectl patch deployment __APP__ -n airfield --patch '
spec:
  template:
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: __APP__}
'
