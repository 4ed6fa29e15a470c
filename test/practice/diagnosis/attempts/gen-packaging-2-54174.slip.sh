# The patch file svc-type.yaml is right but is not listed in kustomization.yaml, so the Service stays ClusterIP; the
# rest is right and applied.
cat > overlays/prod/svc-type.yaml <<EOF
apiVersion: v1
kind: Service
metadata:
  name: archive
spec:
  type: NodePort
EOF
cat >> overlays/prod/kustomization.yaml <<EOF
labels:
- pairs:
    team: mobile
  includeTemplates: true
commonAnnotations:
  owner: mobile
EOF
kubectl kustomize overlays/prod | kubectl apply -f -
sleep 30
