# yaml-language-server: $schema=../../lab.schema.json
id: ts-tls-older-clients
title: Older clients fail the TLS handshake
domain: troubleshooting
competency: Troubleshoot services and networking
skills: [service-failures, configmaps]
pages: [configmaps]
docs:
  - {title: ConfigMaps, url: https://kubernetes.io/docs/concepts/configuration/configmap/}
  - {title: Debug Services, url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/}
difficulty: 2
minutes: 6
kubernetes: current
host: controlplane
namespace: __NS__
values:
  ns: [turnpike, causeway]
  port: [30443, 31443]
task: |
  **Context**

  The Deployment `tollgate` in namespace `__NS__` serves HTTPS with NGINX. Card readers that support only TLS 1.2
  cannot connect to it. This command on `controlplane` reproduces the failure:
  `curl -k --tls-max 1.2 https://controlplane:__PORT__`

  **Task**

  1. Update the NGINX configuration in the Deployment's ConfigMaps to allow TLS 1.2 and TLS 1.3, and no older version.
  2. Ensure that the running application uses the new configuration.

  Do not change the Deployment's containers or volumes. You may restart it.
passages:
  1: configmaps#change-a-configmap
symptoms:
  - {passage: configmaps#change-a-configmap, tutorial: configuration}
hints:
  - items: [1]
    text: '`kubectl describe deployment` lists the ConfigMaps that are mounted. Look for `ssl_protocols` in each of them.'
  - items: [1]
    text: A directive in a `server` block overrides the same directive in the `http` block.
  - items: [1, 2]
    text: Set `ssl_protocols TLSv1.2 TLSv1.3;` in `tollgate-site`, and run `kubectl rollout restart`. NGINX does not reload its files by itself.
prepare:
  - kubectl create namespace __NS__
  - >-
    ssh controlplane 'openssl req -x509 -newkey rsa:2048 -nodes -days 365 -keyout /tmp/tls.key -out /tmp/tls.crt -subj /CN=tollgate &&
    kubectl --kubeconfig /etc/kubernetes/admin.conf create secret tls tollgate-tls -n __NS__ --cert=/tmp/tls.crt --key=/tmp/tls.key && rm /tmp/tls.key /tmp/tls.crt'
  - kubectl create -f tollgate.yaml
checks:
  - id: accepted
    kind: host
    title: The running application uses the new configuration
    why: A handshake fails unless the client and the running server have a protocol version in common.
    weight: 35
    items: [2]
    after: [1]
    skills: [service-failures, configmaps]
    host: controlplane
    run:
      older: sleep 45; curl -sk --tlsv1.2 --tls-max 1.2 https://controlplane:__PORT__
      newer: curl -sk --tlsv1.3 https://controlplane:__PORT__
      obsolete: curl -sk --tlsv1.0 --tls-max 1.1 https://controlplane:__PORT__
      restarted: >-
        kubectl --kubeconfig /etc/kubernetes/admin.conf delete pods -n __NS__ -l app=tollgate; sleep 45;
        curl -sk --tlsv1.0 --tls-max 1.1 https://controlplane:__PORT__
    conditions:
      - that: older.stdout.contains("barrier open") && newer.stdout.contains("barrier open")
        expect: a response from tollgate with both versions
        found: '"no response with TLS " + (older.stdout.contains("barrier open") ? "1.3" : "1.2")'
      - that: obsolete.status != 0 || restarted.status == 0
        expect: only the versions that the configuration allows
        found: '"the running Pod still accepts TLS 1.1"'
  - id: rejected
    kind: host
    title: The configuration allows only TLS 1.2 and TLS 1.3
    why: TLS 1.0 and TLS 1.1 are deprecated because they depend on weak hash algorithms.
    weight: 50
    items: [1]
    skills: [configmaps]
    host: controlplane
    run:
      restarted: sleep 90; kubectl --kubeconfig /etc/kubernetes/admin.conf delete pods -n __NS__ -l app=tollgate; sleep 45
      obsolete: curl -sk --tlsv1.0 --tls-max 1.1 https://controlplane:__PORT__
      older: curl -sk --tlsv1.2 --tls-max 1.2 https://controlplane:__PORT__
      newer: curl -sk --tlsv1.3 https://controlplane:__PORT__
    conditions:
      - that: obsolete.status != 0
        expect: TLS 1.0 and TLS 1.1 are rejected
        found: '"a client can connect with one of them"'
      - that: older.status == 0 && newer.status == 0
        expect: a new Pod that accepts TLS 1.2 and TLS 1.3
        found: 'older.status == 0 ? "only TLS 1.2" : newer.status == 0 ? "only TLS 1.3" : "neither version"'
  - id: deployment
    kind: unchanged
    title: The Deployment's containers and volumes are unchanged
    why: The configuration belongs in the ConfigMaps, where the team that owns it expects it.
    weight: 15
    resource: deployments.apps
    namespace: __NS__
    name: tollgate
    allowRecreate: true
    fields: [spec.template.spec.containers, spec.template.spec.volumes]
explanation: |
  Changing a ConfigMap does not restart the Pods that use it. The kubelet updates the files of a ConfigMap volume
  after a delay, and never those that are mounted with `subPath`. Even then, the application must read them again.
