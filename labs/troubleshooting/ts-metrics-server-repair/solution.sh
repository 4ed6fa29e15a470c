# Check metrics-server and its log
# The Pod is not ready because it cannot verify the kubelets' certificates.
kubectl top nodes 2>&1
kubectl get deployment metrics-server -n kube-system
kubectl logs deploy/metrics-server -n kube-system --tail=5
#> (Failed to scrape node).*(x509: cannot validate certificate)

# Let it accept the self-signed certificates
# `--kubelet-insecure-tls` skips the verification of the kubelets' serving certificates.
kubectl patch deployment metrics-server -n kube-system --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'
kubectl rollout status deployment metrics-server -n kube-system
#> successfully

# Try again, and follow the request to the Service
# The APIService registers the Metrics API, and reports that the API server cannot reach the Pod. The Service targets a port named `__PORT__`, and the container's port is named `https`.
kubectl top nodes 2>&1
kubectl get apiservices
#> metrics.* (False)
kubectl describe service metrics-server -n kube-system
#> ^TargetPort:
kubectl get deployment metrics-server -n kube-system -o yaml | grep -A 1 'containerPort: '

# Correct the target port
kubectl patch service metrics-server -n kube-system -p '{"spec":{"ports":[{"port":443,"targetPort":"https"}]}}'

# Write the report
sleep 20
kubectl top nodes --sort-by=memory > nodes.txt

# Verify that the highest memory usage is first
cat nodes.txt
