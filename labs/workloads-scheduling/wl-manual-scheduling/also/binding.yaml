description: >-
  Alternative: Create a `Binding` object with the Pod's name and a `target` of kind `Node`, as the scheduler does. Use
  this if you must not recreate the Pod.
replace:
  - from: |
      ssh controlplane "kubectl get pod pinned -n __NS__ -o yaml > pinned.yaml"
      ssh controlplane "sed -i 's/^spec:/spec:\n  nodeName: __NODE__/' pinned.yaml"
      ssh controlplane kubectl replace --force -f pinned.yaml
    to: |
      kubectl create -f - <<'EOF'
      apiVersion: v1
      kind: Binding
      metadata: {name: pinned, namespace: __NS__}
      target: {apiVersion: v1, kind: Node, name: __NODE__}
      EOF
