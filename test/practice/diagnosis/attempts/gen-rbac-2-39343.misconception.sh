# The kubeconfig is right except that its token comes from kubectl create token --duration=0s, which expires; a
# service-account-token Secret is needed.
ssh controlplane
T=$(kubectl -n fjord create token planner --duration=0s)
C=/tmp/p.conf
kubectl config --kubeconfig=$C set-cluster lab --server=https://172.30.1.2:6443 --certificate-authority=/etc/kubernetes/pki/ca.crt --embed-certs
kubectl config --kubeconfig=$C set-credentials sa-user --token=$T
kubectl config --kubeconfig=$C set-context main --cluster=lab --user=sa-user --namespace=fjord
kubectl config --kubeconfig=$C use-context main
sudo mkdir -p /opt/access
sudo cp $C /opt/access/planner.conf
kubectl --kubeconfig $C auth whoami
exit
#finish
ssh controlplane 'kubectl create -f -' <<EOF
apiVersion: v1
kind: Secret
metadata:
  name: planner-token
  namespace: fjord
  annotations:
    kubernetes.io/service-account.name: planner
type: kubernetes.io/service-account-token
EOF
sleep 3
ssh controlplane 'sudo kubectl config --kubeconfig=/opt/access/planner.conf set-credentials sa-user --token=$(kubectl -n fjord get secret planner-token -o jsonpath={.data.token} | base64 -d)'
