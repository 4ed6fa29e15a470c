# yaml-language-server: $schema=../../lab.schema.json
id: ts-apiserver-audit-policy
title: kubectl cannot connect after a compliance change
domain: troubleshooting
competency: Troubleshoot cluster components
skills: [apiserver, static-pods, crictl]
pages: [control-plane]
docs:
  - {title: Debugging Kubernetes nodes with crictl, url: https://kubernetes.io/docs/tasks/debug/debug-cluster/crictl/}
  - title: Auditing
    url: https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/
    search: auditing
    section: Log backend
difficulty: 2
minutes: 8
kubernetes: current
host: controlplane
task: |
  **Context**

  An administrator configured kube-apiserver on `controlplane` to write an audit log, using the approved policy
  `/etc/kubernetes/compliance/policy.yaml`. Since then, `kubectl` cannot connect.

  **Task**

  1. Fix kube-apiserver.
  2. Ensure that it uses the approved policy and writes its audit log to `/var/log/kubernetes/audit/audit.log` on
     `controlplane`.

  Do not modify or move the policy file.
passages:
  1: control-plane-settings#give-a-component-a-file-encryption-at-rest
symptoms:
  - {passage: control-plane#if-kubectl-cannot-connect, tutorial: repair}
hints:
  - items: [1]
    text: Without an API server, use `sudo crictl ps -a` and `sudo crictl logs` to see why its container exits.
  - items: [1]
    text: The file in the error message exists on the node. Which of the node's directories can the container see?
  - items: [1]
    text: Add a `hostPath` volume and a volume mount for the policy to `/etc/kubernetes/manifests/kube-apiserver.yaml`.
prepare:
  - >-
    ssh controlplane 'mkdir -p /etc/kubernetes/compliance /var/log/kubernetes/audit &&
    printf "%s\n" "apiVersion: audit.k8s.io/v1" "kind: Policy" "omitStages: [RequestReceived]" "rules:" "- level: Metadata" "  resources:" "  - resources: [secrets]" "- level: None"
    > /etc/kubernetes/compliance/policy.yaml'
  - >-
    ssh controlplane 'sed -i
    -e "/- --authorization-mode/i\    - --audit-log-path=/var/log/kubernetes/audit/audit.log\n    - --audit-policy-file=/etc/kubernetes/compliance/policy.yaml"
    -e "/^    volumeMounts:/a\    - mountPath: /var/log/kubernetes/audit\n      name: audit-log"
    -e "/^  volumes:/a\  - hostPath:\n      path: /var/log/kubernetes/audit\n      type: DirectoryOrCreate\n    name: audit-log"
    /etc/kubernetes/manifests/kube-apiserver.yaml'
  - sleep 150
checks:
  - id: available
    kind: converge
    title: The API server is available
    why: Without the API server, no workload can be changed, rescheduled or inspected.
    weight: 45
    items: [1]
    skills: [apiserver, static-pods, crictl]
    resource: nodes
    name: controlplane
    within: 120
    hold: 30
    conditions:
      - that: hasCondition(object, "Ready")
        expect: node controlplane is Ready
        found: '"the node is not Ready"'
  - id: audited
    kind: host
    title: Requests are audited according to the approved policy
    why: Removing the audit flags brings the API server back, but leaves no record of who reads Secrets.
    weight: 45
    items: [2]
    after: [1]
    skills: [apiserver, static-pods]
    host: controlplane
    run:
      log: >-
        export KUBECONFIG=/etc/kubernetes/admin.conf;
        for i in 1 2 3 4 5 6 7 8; do kubectl get namespace default > /dev/null && break; sleep 15; done;
        kubectl get secret sample-secret; kubectl get configmap sample-configmap; sleep 2;
        grep -o 'sample-[a-z]*' /var/log/kubernetes/audit/audit.log
    conditions:
      - that: log.stdout.contains("sample-secret") && !log.stdout.contains("sample-configmap")
        expect: requests for Secrets, and no others, in /var/log/kubernetes/audit/audit.log
        found: 'log.stdout.contains("sample-configmap") ? "requests for ConfigMaps are logged" : "requests for Secrets are not logged"'
  - id: policy
    kind: unchanged
    title: The policy file is unchanged
    why: The policy determines which requests are recorded, so a changed policy needs a new approval.
    weight: 10
    host: controlplane
    path: /etc/kubernetes/compliance/policy.yaml
explanation: |
  kube-apiserver runs in a container, so the paths in its flags refer to the container's file system. A file outside the
  mounted directories also needs a `hostPath` volume and a volume mount. Removing the audit flags would start the API
  server too, but without auditing.
