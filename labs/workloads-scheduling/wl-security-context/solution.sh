# Add a security context, and a volume for the temporary files
# `capabilities` and `readOnlyRootFilesystem` exist only in a container's security context. An emptyDir volume keeps `/var/spool/meter` writable. `kubectl explain pod.spec.containers.securityContext --recursive` lists the fields that the example lacks.
#docs Set capabilities for a Container
kubectl patch deployment meter -n waterworks -p '
spec:
  template:
    spec:
      containers:
      - name: meter
        securityContext:
          runAsUser: __USER__
          runAsGroup: __GROUP__
          readOnlyRootFilesystem: true
          capabilities:
            drop:
            - ALL
            add:
            - __CAPABILITY__
        volumeMounts:
        - name: spool
          mountPath: /var/spool/meter
      volumes:
      - name: spool
        emptyDir: {}
'

# Verify the IDs, and that only the volume is writable
# Compare the capabilities with the task.
kubectl rollout status deployment meter -n waterworks --timeout=1m
#> successfully rolled out
sleep 5
kubectl exec deploy/meter -n waterworks -- id
kubectl exec deploy/meter -n waterworks -- touch /tmp/test 2>&1 || true
#> Read-only
kubectl exec deploy/meter -n waterworks -- ls /var/spool/meter
#> last-reading
kubectl get deployment meter -n waterworks -o jsonpath='{..capabilities}'
