# You configured kube-apiserver with a copy of the file, so later changes to the named file have no effect.
ssh controlplane sudo mkdir -p /etc/kubernetes/encryption
ssh controlplane 'sudo tee /etc/kubernetes/encryption/config.yaml > /dev/null' <<EOF
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources: [secrets]
    providers:
      - __PROVIDER__:
          keys:
            - name: __KEY__
              secret: $(head -c 32 /dev/urandom | base64)
      - identity: {}
EOF
ssh controlplane sudo cp /etc/kubernetes/encryption/config.yaml /etc/kubernetes/encryption/copy.yaml
ssh controlplane 'sudo sed -i \
  -e "s,^    - kube-apiserver$,&\n    - --encryption-provider-config=/etc/kubernetes/encryption/copy.yaml," \
  -e "s,^    volumeMounts:$,&\n    - name: encryption\n      mountPath: /etc/kubernetes/encryption\n      readOnly: true," \
  -e "s,^  volumes:$,&\n  - name: encryption\n    hostPath:\n      path: /etc/kubernetes/encryption," \
  /etc/kubernetes/manifests/kube-apiserver.yaml'
sleep 60
kubectl get secrets -n vineyard -o json | kubectl replace -f -
