# yaml-language-server: $schema=../../fault.schema.json
id: apiserver-flag
layer: control-plane
skills: [apiserver, crictl]
title: kube-apiserver is started with an unknown flag
symptom: api
observed: {as: api-unavailable}
changes: [kube-apiserver]
inject:
  - host: controlplane
    run: sed -i 's,--authorization-mode=,--authorization-modes=,' /etc/kubernetes/manifests/kube-apiserver.yaml
evidence:
  run: ssh controlplane 'sudo crictl logs --tail=5 $(sudo crictl ps -aq --name kube-apiserver | head -n 1)'
  pattern: unknown flag
repair: |
  ssh controlplane "sudo sed -i 's,--authorization-modes=,--authorization-mode=,' /etc/kubernetes/manifests/kube-apiserver.yaml"
  until kubectl get nodes > /dev/null 2>&1; do sleep 5; done
candidates:
  delete-line:
    wrong: The default mode is AlwaysAllow.
explanation: >-
  The container exits at once, so it appears only in `crictl ps -a`. Its log names the flag, which should be
  `--authorization-mode`.
