# Find the zones and the label of the Pods
kubectl get nodes -L topology.kubernetes.io/zone
#> node0.* (__ZONE__-.)
kubectl get deployment __APP__ -n __NS__ -o wide
#> (SELECTOR)

# Add the constraint and the anti-affinity
# `matchLabelKeys` counts each revision separately. Without it, the old Pods would count during the rollout, and the result could be three and one.
#docs Example: one topology spread constraint
#docs Inter-pod affinity and anti-affinity
kubectl patch deployment __APP__ -n __NS__ -p '
spec:
  template:
    spec:
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels:
            app: __APP__
        matchLabelKeys:
        - pod-template-hash
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              labelSelector:
                matchLabels:
                  app: __APP__
              topologyKey: kubernetes.io/hostname
'

# Verify that each zone has two Pods
# The Pods can also be spread by chance. The constraint must have `DoNotSchedule`, and both rules must select these Pods.
kubectl rollout status deployment __APP__ -n __NS__ --timeout=2m
#> successfully rolled out
sleep 10
kubectl get pods -n __NS__ -o wide
#> (READY|STATUS)| {2}(NODE) {2}
kubectl describe deployment __APP__ -n __NS__ | grep Topology
kubectl get deployment __APP__ -n __NS__ -o jsonpath='{..podAntiAffinity}'
