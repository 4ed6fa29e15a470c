# You added a key to a Secret to force a write.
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
ssh controlplane 'sudo sed -i \
  -e "s,^    - kube-apiserver$,&\n    - --encryption-provider-config=/etc/kubernetes/encryption/config.yaml," \
  -e "s,^    volumeMounts:$,&\n    - name: encryption\n      mountPath: /etc/kubernetes/encryption\n      readOnly: true," \
  -e "s,^  volumes:$,&\n  - name: encryption\n    hostPath:\n      path: /etc/kubernetes/encryption," \
  /etc/kubernetes/manifests/kube-apiserver.yaml'
sleep 60
kubectl get secrets -n vineyard -o json | kubectl replace -f -
kubectl patch secret cellar-door -n vineyard -p '{"stringData":{"rewritten":"yes"}}'
