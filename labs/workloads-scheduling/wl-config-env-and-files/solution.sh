# Create the ConfigMap and the Secret
# `--from-file` uses the file's name as the key, unless you write `KEY=FILE`.
kubectl create configmap oven -n __NS__ --from-file=oven.properties --from-literal=fan=__SPEED__
kubectl create secret generic pantry -n __NS__ --from-file=password=pantry.pass

# Add the variable, the volumes and the mounts
# Keep the leading zero of `__MODE__`, which makes the number octal. See `kubectl explain pod.spec.containers.volumeMounts`.
#docs Define a container environment variable with data from a single ConfigMap
#docs Set POSIX permissions for Secret keys
kubectl patch deployment __APP__ -n __NS__ -p '
spec:
  template:
    spec:
      containers:
      - name: __APP__
        env:
        - name: FAN
          valueFrom:
            configMapKeyRef:
              name: oven
              key: fan
        volumeMounts:
        - name: oven
          mountPath: __FOLDER__
        - name: pantry
          mountPath: /etc/pantry
          readOnly: true
      volumes:
      - name: oven
        configMap:
          name: oven
      - name: pantry
        secret:
          secretName: pantry
          defaultMode: __MODE__
'

# Verify the variable and the files in a container
# The files are symbolic links, so `ls` needs `-L` to show their mode.
# The password must have the size of `pantry.pass`.
kubectl rollout status deployment __APP__ -n __NS__
#> successfully rolled out
kubectl exec deploy/__APP__ -n __NS__ -- printenv FAN
kubectl exec deploy/__APP__ -n __NS__ -- ls __FOLDER__
kubectl exec deploy/__APP__ -n __NS__ -- ls -lL /etc/pantry/password
#> ^-r--
wc -c pantry.pass
