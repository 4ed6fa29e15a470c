# yaml-language-server: $schema=../../lab.schema.json
id: ca-encrypt-secrets
title: Encrypt Secrets at rest
domain: cluster-architecture
competency: Create and manage Kubernetes clusters using kubeadm
skills: [static-pods, secrets]
pages: [control-plane-settings, secrets]
docs:
  - title: Encrypting Confidential Data at Rest
    url: https://kubernetes.io/docs/tasks/administer-cluster/encrypt-data/
    search: encrypt data at rest
    section: Write an encryption configuration file
  - title: Encrypting Confidential Data at Rest
    url: https://kubernetes.io/docs/tasks/administer-cluster/encrypt-data/
    search: encrypt data at rest
    section: Use the new encryption configuration file
difficulty: 3
minutes: 12
kubernetes: current
profile: solo
host: controlplane
namespace: vineyard
values:
  provider: [aescbc, secretbox]
  key: [harvest, vintage]
task: |
  **Context**

  An audit found that the cluster stores Secrets in etcd without encryption. `etcdctl` is installed on `controlplane`.

  **Task**

  1. On `controlplane`, create the encryption configuration `/etc/kubernetes/encryption/config.yaml`. It must encrypt
     Secrets with the provider `__PROVIDER__` and a new key named `__KEY__`.
  2. Configure kube-apiserver to use this file, so that all new Secrets are encrypted.
  3. Ensure that the existing Secrets in namespace `vineyard` are also encrypted in etcd.

  Do not change the data of any Secret. The Secrets in all namespaces must remain readable.
passages:
  1: control-plane-settings#give-a-component-a-file-encryption-at-rest
  2: control-plane-settings#give-a-component-a-file-encryption-at-rest
  3: control-plane-settings#give-a-component-a-file-encryption-at-rest
hints:
  - items: [1]
    text: Generate a key with `head -c 32 /dev/urandom | base64`. The first provider encrypts, and `identity` after it lets the API server read unencrypted Secrets.
  - items: [2]
    text: Add `--encryption-provider-config` to the kube-apiserver manifest. The container also needs a `hostPath` volume and a mount for the directory.
  - items: [3]
    text: A Secret is encrypted only when it is written. Run `kubectl get secrets -n vineyard -o json | kubectl replace -f -`.
prepare:
  - kubectl create namespace vineyard
  - kubectl create secret generic cellar-door -n vineyard --from-literal=code=4417
  - kubectl create secret generic supplier-api -n vineyard --from-literal=token=oak-barrel-92
  - kubectl create secret generic guest-wifi -n default --from-literal=password=grapevine
checks:
  - id: new
    kind: host
    title: New Secrets are encrypted
    why: Without encryption, anyone with access to etcd or to a backup can read every Secret.
    weight: 25
    items: [2]
    after: [1]
    skills: [static-pods]
    host: controlplane
    run:
      created: sleep 45; kubectl --kubeconfig /etc/kubernetes/admin.conf create secret generic encryption-test -n default --from-literal=a=b
      stored: etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key get /registry/secrets/default/encryption-test
    conditions:
      - that: created.status == 0
        expect: an API server that accepts new Secrets
        found: '"kube-apiserver is not running, or rejects the request"'
      - that: >-
          created.status != 0 ||
          host.processes["kube-apiserver"].hostPaths[?"encryption-provider-config"].orValue("") == "/etc/kubernetes/encryption/config.yaml"
        expect: kube-apiserver uses /etc/kubernetes/encryption/config.yaml
        main: true
        found: 'host.processes["kube-apiserver"].hostPaths[?"encryption-provider-config"].orValue("no encryption configuration")'
      - that: >-
          host.files["/etc/kubernetes/encryption/config.yaml"].yaml.resources.map(r, r.providers[0]).exists(first,
          first.exists(p, stored.stdout.contains("k8s:enc:" + p + ":v1:" + first[p].keys[0].name + ":")))
        expect: a new Secret encrypted with the provider and the key in that file
        main: true
        found: >-
          stored.stdout == "" ? "the Secret is not in etcd" :
          stored.stdout.contains("k8s:enc:") ? "another provider or key" : "the Secret is stored unencrypted"
  - id: configuration
    kind: file
    title: The configuration encrypts Secrets
    why: Only the first provider and its first key are used for writing.
    weight: 20
    items: [1]
    skills: [static-pods]
    host: controlplane
    path: /etc/kubernetes/encryption/config.yaml
    as: yaml
    conditions:
      - that: value.apiVersion + " " + value.kind == "apiserver.config.k8s.io/v1 EncryptionConfiguration"
        expect: apiserver.config.k8s.io/v1 EncryptionConfiguration
      - that: >-
          value.resources.filter(r, r.resources.exists(name, name in ["secrets", "*.",
          "*.*"]))[0].providers[0].__PROVIDER__.keys[0].name == "__KEY__"
        expect: Secrets written with __PROVIDER__ and the key __KEY__
        main: true
        found: >-
          value.resources.map(r, r.resources.join(" and ") + " written with " + r.providers[0].map(p, p +
          r.providers[0][p].?keys.orValue([]).map(k, " and the key " + k.name)[?0].orValue(""))[0])
  - id: existing
    kind: host
    title: The existing Secrets in vineyard are encrypted
    why: The API server encrypts an object only when it is written, so older Secrets stay unencrypted.
    weight: 35
    items: [3]
    after: [1, 2]
    skills: [secrets]
    host: controlplane
    run:
      door: etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key get /registry/secrets/vineyard/cellar-door
      supplier: etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key get /registry/secrets/vineyard/supplier-api
    conditions:
      - that: >-
          host.files["/etc/kubernetes/encryption/config.yaml"].yaml.resources.map(r, r.providers[0]).exists(first,
          first.exists(p, door.stdout.contains("k8s:enc:" + p + ":v1:" + first[p].keys[0].name + ":")))
        expect: cellar-door encrypted with the configured provider and key
        main: true
        found: >-
          door.stdout == "" ? "the Secret is not in etcd" :
          door.stdout.contains("k8s:enc:") ? "another provider or key" : "the Secret is stored unencrypted"
      - that: >-
          host.files["/etc/kubernetes/encryption/config.yaml"].yaml.resources.map(r, r.providers[0]).exists(first,
          first.exists(p, supplier.stdout.contains("k8s:enc:" + p + ":v1:" + first[p].keys[0].name + ":")))
        expect: supplier-api encrypted with the configured provider and key
        main: true
        found: >-
          supplier.stdout == "" ? "the Secret is not in etcd" :
          supplier.stdout.contains("k8s:enc:") ? "another provider or key" : "the Secret is stored unencrypted"
  - id: readable
    kind: host
    kept: true
    title: All Secrets are readable and have their original data
    why: The API server can read a Secret only if one of the configured providers matches the way it was stored.
    weight: 20
    host: controlplane
    run:
      listed: sleep 45; kubectl --kubeconfig /etc/kubernetes/admin.conf get secrets -A -o jsonpath='{range .items[*]}{.metadata.namespace}/{.metadata.name}={.data},{end}'
    conditions:
      - that: listed.status == 0
        expect: the Secrets of all namespaces can be listed
        found: '"the request fails"'
      - that: >-
          listed.status != 0 || ['vineyard/cellar-door={"code":"NDQxNw=="}', 'vineyard/supplier-api={"token":"b2FrLWJhcnJlbC05Mg=="}',
          'default/guest-wifi={"password":"Z3JhcGV2aW5l"}'].all(secret, secret in listed.stdout.split(","))
        expect: the original data in cellar-door, supplier-api and guest-wifi
        found: listed.stdout.findAll("(vineyard/[a-z-]+|default/guest-wifi)=[{][^}]*[}]")
explanation: |
  kube-apiserver encrypts with the first provider in the list, and tries all of them to decrypt. If `identity` is first,
  nothing is encrypted. If it is missing, the Secrets that are still unencrypted become unreadable. If the API server
  does not come back, `crictl logs` shows the error.
  Outside the exam, also add the flag and the volume to `kubeadm-config`, or an upgrade removes them.
