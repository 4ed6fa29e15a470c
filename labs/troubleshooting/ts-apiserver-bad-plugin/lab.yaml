# yaml-language-server: $schema=../../lab.schema.json
id: ts-apiserver-bad-plugin
title: API server is down after a security review
domain: troubleshooting
competency: Troubleshoot cluster components
skills: [apiserver, static-pods]
pages: [control-plane]
docs:
  - {title: Debugging Kubernetes nodes with crictl, url: https://kubernetes.io/docs/tasks/debug/debug-cluster/crictl/}
  - title: Admission Control in Kubernetes
    url: https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/
    search: admission controllers
    section: NodeRestriction
difficulty: 2
minutes: 7
kubernetes: current
host: controlplane
values:
  wrong: [NodeRestrictions, NodeRestrictor, NodesRestriction]
task: |
  **Context**

  After a security review, kube-apiserver on `controlplane` was reconfigured to enforce two admission rules: kubelets
  may modify only their own Node and Pods, and Services may not use external IPs. Since then, `kubectl` cannot
  connect.

  **Task**

  1. Find the log line that reports why kube-apiserver exits. Write only that line to
     `/opt/report/apiserver-error.txt` on `controlplane`.
  2. Fix kube-apiserver. Ensure that it enforces both admission rules.
passages:
  1: control-plane#if-kubectl-cannot-connect
  2: control-plane-settings#find-the-flag
symptoms:
  - {passage: control-plane#if-kubectl-cannot-connect, tutorial: repair}
hints:
  - items: [1, 2]
    text: '`kubectl logs` needs the API server. On the node, `sudo crictl ps -a` lists all containers, including those that have exited.'
  - items: [1, 2]
    text: '`sudo crictl logs CONTAINER` shows why the container exited. The log files are also in `/var/log/containers`.'
  - items: [2]
    text: Fix `--enable-admission-plugins` in `/etc/kubernetes/manifests/kube-apiserver.yaml`. The plugins are named `NodeRestriction` and `DenyServiceExternalIPs`.
prepare:
  - ssh controlplane 'mkdir -m 777 /opt/report'
  - ssh controlplane 'sed -i s/=NodeRestriction/=DenyServiceExternalIPs,__WRONG__/ /etc/kubernetes/manifests/kube-apiserver.yaml'
  - sleep 150
checks:
  - id: answers
    kind: converge
    title: The API server is available
    why: Without the API server, running Pods continue, but nothing can be changed and failed Pods are not replaced.
    weight: 25
    items: [2]
    skills: [apiserver, static-pods]
    resource: nodes
    name: controlplane
    within: 120
    hold: 30
    conditions:
      - that: hasCondition(object, "Ready")
        expect: node controlplane is Ready
        found: object.status.conditions.filter(c, c.type == "Ready").map(c, "NotReady (Ready=" + c.status + ")")
  - id: kubectl
    kind: host
    title: kubectl works on controlplane
    why: An API server that trusts another CA still runs, but rejects the administrator and every component.
    weight: 5
    items: [2]
    skills: [apiserver]
    host: controlplane
    within: 120
    run:
      nodes: kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes
    conditions:
      - that: host.name == "controlplane" && nodes.status == 0
        expect: the administrator can list the nodes
        found: '"kubectl get nodes fails"'
  - id: rules
    kind: host
    title: Both admission rules are enforced
    why: Without these plugins, a compromised kubelet can modify other Nodes, and a Service can intercept traffic to any IP.
    weight: 35
    items: [2]
    skills: [apiserver]
    host: controlplane
    within: 60
    conditions:
      - that: >-
          ["NodeRestriction", "DenyServiceExternalIPs"].all(plugin, host.processes["kube-apiserver"].argv.exists(arg,
          arg.matches("^--enable-admission-plugins=(.*,)?" + plugin + "(,|$)")) ||
          plugin in host.processes["kube-apiserver"].flags[?"enable-admission-plugins"].orValue("").split(","))
        expect: kube-apiserver running with the admission plugins for both rules
        found: '"kube-apiserver" in host.processes ? "enabled plugins: " + host.processes["kube-apiserver"].flags[?"enable-admission-plugins"].orValue("only the defaults") : "kube-apiserver is not running"'
  - id: line
    kind: file
    title: apiserver-error.txt contains the error line
    why: An incident report needs the exact error message, and the container log is deleted when the Pod is replaced.
    weight: 35
    items: [1]
    skills: [apiserver]
    host: controlplane
    path: /opt/report/apiserver-error.txt
    as: lines
    conditions:
      - that: 'size(value) == 1 && value[0].contains("\"command failed\" err=\"enable-admission-plugins plugin \\\"__WRONG__\\\" is unknown\"")'
        expect: only the log line that reports why kube-apiserver exited
        found: 'size(value) == 1 ? value[0] : string(size(value)) + " lines"'
exemptions:
  - {proof: findings, scripts: [client-ca.sh, flag-removed.sh], reason: Naming the setting would give away the cause.}
explanation: |
  kube-apiserver exits if `--enable-admission-plugins` names an unknown plugin. Removing the flag also lets it start,
  but neither `NodeRestriction` nor `DenyServiceExternalIPs` is enabled by default, so neither rule would be enforced.
