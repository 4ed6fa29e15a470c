# Read the labels, the container and the volumes of the Pod
# Ignore the `kube-api-access` volume, which Kubernetes adds by default.
kubectl describe pod sorter -n post-office
#> ^(?:Labels|Containers|Volumes):|^ +tier=|^  (?:sorter|routes):|Image:|Environment:|DISTRICT|Mounts:|/etc/routes|Type: +ConfigMap|Name: +routes

# Generate the Deployment, and add these settings
# kubectl names the container after the image, so rename it.
kubectl create deployment sorter -n post-office --image=nginx:1.29 --replicas=__COUNT__ --dry-run=client -o yaml > deploy.yaml
kubectl patch --local -f deploy.yaml -o yaml --type=merge -p '
spec:
  template:
    metadata:
      labels:
        tier: mail
    spec:
      containers:
      - image: nginx:1.29
        name: sorter
        resources: {}
        env:
        - name: DISTRICT
          value: riverside
        volumeMounts:
        - name: routes
          mountPath: /etc/routes
      volumes:
      - name: routes
        configMap:
          name: routes
' | kubectl apply -f -

# Delete the original Pod when the new ones are ready
kubectl rollout status deployment sorter -n post-office
#> successfully rolled out
kubectl delete pod sorter -n post-office

# Recreate stamper with the new value
# The environment of a Pod is immutable. `replace --force` deletes the Pod and creates it from the file.
kubectl get pod stamper -n post-office -o yaml > stamper.yaml
sed -i 's/value: economy/value: __RATE__/' stamper.yaml
kubectl replace --force -f stamper.yaml

# Verify the Pods and the variable
# The last command must count no `nodeName` in the template.
sleep 10
kubectl get pods -n post-office -L app,tier
#> (READY|STATUS|APP|TIER)
kubectl exec stamper -n post-office -- printenv RATE
kubectl get deployment sorter -n post-office -o yaml | grep -c ' nodeName:' || true
