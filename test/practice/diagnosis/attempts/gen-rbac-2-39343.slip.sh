# The token was copied from the Secret forever-token without base64 decoding; the Secret and the rest of the kubeconfig
# are right.
ssh controlplane
kubectl apply -f - <<EOF
apiVersion: v1
kind: Secret
metadata:
  name: forever-token
  namespace: fjord
  annotations:
    kubernetes.io/service-account.name: planner
type: kubernetes.io/service-account-token
EOF
sleep 3
sudo mkdir -p /opt/access
sudo tee /opt/access/planner.conf > /dev/null <<EOF
apiVersion: v1
kind: Config
clusters:
- name: c1
  cluster:
    server: https://172.30.1.2:6443
    certificate-authority-data: $(base64 -w0 /etc/kubernetes/pki/ca.crt)
users:
- name: u1
  user:
    token: $(kubectl -n fjord get secret forever-token -o jsonpath='{.data.token}')
contexts:
- name: ctx
  context: {cluster: c1, user: u1, namespace: fjord}
current-context: ctx
EOF
exit
#finish
ssh controlplane 'sudo kubectl config --kubeconfig=/opt/access/planner.conf set-credentials u1 --token=$(kubectl -n fjord get secret forever-token -o jsonpath={.data.token} | base64 -d)'
