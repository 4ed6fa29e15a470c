# Add the volumes and the mounts to the manifest
# Without `items`, every key of the ConfigMap and the Secret would appear as a file.
#docs emptyDir memory configuration example
#docs Example configuration with a secret, a downwardAPI, and a configMap
sed -i -e '/command:.*batch.txt/a\
      volumeMounts:\
        - name: scratch\
          mountPath: __SCRATCH__' -e '$a\
      volumeMounts:\
        - name: scratch\
          mountPath: __SCRATCH__\
        - name: brew\
          mountPath: /etc/brew\
  volumes:\
    - name: scratch\
      emptyDir:\
        sizeLimit: __LIMIT__\
        medium: Memory\
    - name: brew\
      projected:\
        sources:\
          - configMap:\
              name: brew\
              items:\
                - key: recipe.txt\
                  path: recipe.txt\
          - secret:\
              name: till\
              items:\
                - key: pin\
                  path: pin\
          - downwardAPI:\
              items:\
                - path: labels\
                  fieldRef:\
                    fieldPath: metadata.labels' pod.yaml

# Create the Pod
kubectl apply -f pod.yaml

# Verify both volumes from the container tap
# `batch.txt` was written by `mash`, so the directory is shared.
# Compare the mounts of each container, the medium and the limit with the task.
sleep 10
kubectl get pod brewer -n __SPACE__
#> 2/2 +Running
kubectl exec brewer -n __SPACE__ -c tap -- ls __SCRATCH__
#> batch.txt
kubectl exec brewer -n __SPACE__ -c tap -- ls /etc/brew
kubectl describe pod brewer -n __SPACE__
#> ^  (?:mash|tap):| from [^k]\S* \(|Medium:|SizeLimit:
