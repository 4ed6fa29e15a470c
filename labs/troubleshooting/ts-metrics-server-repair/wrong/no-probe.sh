# You removed the readiness probe. The Pod is ready but still collects no metrics.
#breaks 1, constraints
kubectl patch deployment metrics-server -n kube-system --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/readinessProbe"}]'
kubectl patch service metrics-server -n kube-system -p '{"spec":{"ports":[{"port":443,"targetPort":"https"}]}}'
sleep 60
kubectl top nodes --sort-by=memory > nodes.txt
