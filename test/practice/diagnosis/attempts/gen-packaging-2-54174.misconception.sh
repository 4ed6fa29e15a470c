# The overlay uses commonLabels, which also changes the selectors, so the Deployment was refused and the Service's
# selector gained team=mobile.
cd overlays/prod
cat > nodeport.yaml <<EOF
apiVersion: v1
kind: Service
metadata:
  name: archive
spec:
  type: NodePort
EOF
cat >> kustomization.yaml <<EOF
commonAnnotations:
  owner: mobile
commonLabels:
  team: mobile
patches:
- path: nodeport.yaml
EOF
kubectl apply -k .
sleep 20
