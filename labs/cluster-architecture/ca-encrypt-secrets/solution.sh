# Generate a key, and write the configuration
# Keep `identity` last, so that unencrypted Secrets remain readable. Only root may read the key.
#docs Write an encryption configuration file
key=$(ssh controlplane openssl rand -base64 32)
ssh controlplane sudo mkdir -p -m 700 /etc/kubernetes/encryption
ssh controlplane sudo tee /etc/kubernetes/encryption/config.yaml <<EOF
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources:
      - secrets
    providers:
      - __PROVIDER__:
          keys:
            - name: __KEY__
              secret: $key
      - identity: {}
EOF

# Add the flag, a mount and a volume to the API server
# It runs in a container, and can read the file only through a `hostPath` volume. Keep the backup outside the manifest directory.
#docs Use the new encryption configuration file
ssh controlplane sudo cp /etc/kubernetes/manifests/kube-apiserver.yaml /root/
ssh controlplane 'sudo sed -i \
  -e "s,^    - kube-apiserver$,&\n    - --encryption-provider-config=/etc/kubernetes/encryption/config.yaml," \
  -e "s,^    volumeMounts:$,&\n    - name: encryption\n      mountPath: /etc/kubernetes/encryption\n      readOnly: true," \
  -e "s,^  volumes:$,&\n  - name: encryption\n    hostPath:\n      path: /etc/kubernetes/encryption," \
  /etc/kubernetes/manifests/kube-apiserver.yaml'
sleep 60

# Rewrite the existing Secrets
# A Secret is encrypted only when it is written. `replace` writes it without changing its data.
ssh controlplane "kubectl get secrets -n vineyard -o json | kubectl replace -f -"
#> replaced

# Verify that etcd stores the Secret encrypted
# The value starts with the provider and the name of the key.
# The flag must name the file from the task.
ssh controlplane "sudo etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key get /registry/secrets/vineyard/cellar-door | strings"
#> (k8s:enc:__PROVIDER__:v1:__KEY__:)
ssh controlplane "ps -ef | grep kube-apiserver"
#> (--encryption-provider-config=\S+)
