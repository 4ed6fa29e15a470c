# Binds the existing Pod, as the scheduler does.
ssh controlplane 'sudo mv /etc/kubernetes/manifests/kube-scheduler.yaml /etc/kubernetes/'
sleep 30
kubectl run pinned -n __NS__ --image=nginx:1.29
cat <<'EOF' | kubectl create -f -
apiVersion: v1
kind: Binding
metadata: {name: pinned, namespace: __NS__}
target: {apiVersion: v1, kind: Node, name: __NODE__}
EOF
ssh controlplane 'sudo mv /etc/kubernetes/kube-scheduler.yaml /etc/kubernetes/manifests/'
kubectl run scheduled -n __NS__ --image=nginx:1.29
