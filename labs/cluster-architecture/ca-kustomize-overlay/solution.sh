# Look at the existing overlay and the base
cat overlays/stage/kustomization.yaml
cat base/deployment.yaml
#> kind:|^metadata:|name: press$|containers:|image:|resources:|limits|requests

# Write the prod overlay
# `includeTemplates` adds the label to the Pods too. Memorize it and `replicas`, because kubernetes.io mentions neither. The memory limit needs a patch. The example keeps it in a file (`path`), and `patch` takes it inline.
#docs Customizing
mkdir overlays/prod
cat > overlays/prod/kustomization.yaml <<'EOF'
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: __SPACE__
namePrefix: __PREFIX__
resources:
  - ../../base
labels:
  - pairs:
      tier: prod
    includeTemplates: true
replicas:
  - name: press
    count: __REPLICAS__
images:
  - name: nginx
    newTag: "__TAG__"
patches:
  - target:
      kind: Deployment
      name: press
    patch: |-
      - op: replace
        path: /spec/template/spec/containers/0/resources/limits/memory
        value: __LIMIT__
EOF

# Preview the result, and apply it
kubectl kustomize overlays/prod
#> ^kind: Deployment|replicas:|image:|resources:|limits:|requests:|memory:
kubectl apply -k overlays/prod
#> created

# Verify that the Pods have the label, and that the Service routes to them
# `kubectl diff` prints nothing if the cluster matches the overlay.
kubectl rollout status deployment __PREFIX__press -n __SPACE__
#> successfully rolled out
kubectl get pods -n __SPACE__ -l tier=prod -o wide
#> (READY|IP)\b
kubectl describe service __PREFIX__press -n __SPACE__ | grep Endpoints
kubectl get deployment __PREFIX__press -n __SPACE__ -o jsonpath='{..resources}'
kubectl diff -k overlays/prod
