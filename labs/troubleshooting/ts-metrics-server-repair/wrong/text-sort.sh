# You sorted the memory column as text, in ascending order.
kubectl patch deployment metrics-server -n kube-system --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'
kubectl patch service metrics-server -n kube-system -p '{"spec":{"ports":[{"port":443,"targetPort":"https"}]}}'
sleep 60
kubectl top nodes --no-headers | sort -k 4 > nodes.txt
