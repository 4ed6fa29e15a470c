# Find the label of the cache's Pod
kubectl get deployment frame-cache -n studio -o wide
#> (SELECTOR)

# Add a required Pod affinity to previewer
# The topology key `kubernetes.io/hostname` means "on the same node as a matching Pod".
#docs More practical use-cases
kubectl patch deployment previewer -n studio -p '
spec:
  template:
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app: frame-cache
            topologyKey: kubernetes.io/hostname
'

# Add a preferred node affinity to renderer
# Each label needs its own term, because the expressions within one term must all match.
#docs Node affinity weight
kubectl patch deployment renderer -n studio -p '
spec:
  template:
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: __HIGH__
            preference:
              matchExpressions:
              - key: disk
                operator: In
                values:
                - nvme
          - weight: __LOW__
            preference:
              matchExpressions:
              - key: power
                operator: In
                values:
                - solar
'

# Verify both rules, and that all Pods are ready
# Pods can be on the right node by chance, and `describe` omits affinity. Compare the kind of each rule, its labels and its weights with the task.
sleep 20
kubectl get pods -n studio -o wide
#> (READY|STATUS)| {2}(NODE) {2}
kubectl get deployment previewer renderer -n studio -o yaml | grep -A 16 ' affinity:'
#> Affinity:|Execution:|app:|topologyKey:|key:|weight:|- (?:nvme|solar)
kubectl get deployments -n studio
#> (UP-TO-DATE)
