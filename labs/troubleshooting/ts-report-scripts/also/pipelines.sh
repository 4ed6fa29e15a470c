# Uses pipelines instead of kubectl's sorting and filtering.
cat > by-age.sh <<'EOF'
#!/bin/bash
kubectl get __RESOURCE__ --all-namespaces -o jsonpath='{range .items[*]}{.metadata.creationTimestamp} {.metadata.namespace}/{.metadata.name}{"\n"}{end}' | sort
EOF
cat > on-node.sh <<'EOF'
kubectl -n __NS__ get pods -o wide | grep __NODE__ | awk '{print $1}'
EOF
