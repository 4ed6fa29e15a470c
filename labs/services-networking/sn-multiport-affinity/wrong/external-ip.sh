# You added a node's address as an external IP, which exposes the Service outside the cluster.
kubectl apply -f - <<EOF
apiVersion: v1
kind: Service
metadata:
  name: __APP__
  namespace: __NS__
spec:
  selector: {paper: __APP__}
  externalIPs: [172.30.1.2]
  sessionAffinity: ClientIP
  sessionAffinityConfig:
    clientIP: {timeoutSeconds: $((__MINUTES__ * 60))}
  ports:
    - {name: page, port: 80, targetPort: __PAGE__}
    - {name: figures, port: 9100, targetPort: __FIGURES__}
EOF
