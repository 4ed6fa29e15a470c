# Write the HorizontalPodAutoscaler in the base
# Leave out the namespace, which each overlay sets.
#docs Autoscaling on multiple metrics and custom metrics
cat > base/hpa.yaml <<'EOF'
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: __APP__
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: __APP__
  minReplicas: 2
  maxReplicas: __MOST__
  metrics:
  - type: Resource
    resource:
      name: cpu
      target:
        type: Utilization
        averageUtilization: __PERCENT__
EOF

# Replace the ConfigMap's file in the list of resources
grep -l ConfigMap base/*
sed -i 's/scaler.yaml/hpa.yaml/' base/kustomization.yaml
rm base/scaler.yaml

# Patch the maximum in the prod overlay
# `target` selects the object, and `path` follows its keys to the field that the patch replaces.
#docs Customizing
cat >> overlays/prod/kustomization.yaml <<'EOF'
patches:
  - target:
      kind: HorizontalPodAutoscaler
      name: __APP__
    patch: |-
      - op: replace
        path: /spec/maxReplicas
        value: __PRODMOST__
EOF

# Apply both overlays, and delete the ConfigMaps
# `kubectl apply` does not delete objects that were removed from the manifests.
kubectl apply -k overlays/stage
kubectl apply -k overlays/prod
kubectl delete configmap __APP__-scaler -n __APP__-stage
kubectl delete configmap __APP__-scaler -n __APP__-prod

# Verify the autoscalers, the Deployments and the ConfigMaps
# Compare each maximum with the task. `kubectl diff` prints nothing if the cluster matches the files.
sleep 30
kubectl get hpa -A
#> \b(NAME|MINPODS|MAXPODS)\b
kubectl get deployments -A
#> (__APP__) +(2/2)
kubectl get configmaps -A
#> ^__APP__
kubectl diff -k overlays/prod
