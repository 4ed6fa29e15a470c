# You left a second Service behind, which exposes the Pods on a node port.
kubectl apply -f - <<EOF
apiVersion: v1
kind: Service
metadata:
  name: __APP__
  namespace: __NS__
spec:
  selector: {paper: __APP__}
  sessionAffinity: ClientIP
  sessionAffinityConfig:
    clientIP: {timeoutSeconds: $((__MINUTES__ * 60))}
  ports:
    - {name: page, port: 80, targetPort: __PAGE__}
    - {name: figures, port: 9100, targetPort: __FIGURES__}
EOF
kubectl expose deployment __APP__ -n __NS__ --name=trial --type=NodePort --port=80 --target-port=__PAGE__
