# yaml-language-server: $schema=../../lab.schema.json
id: ts-kubelet-logs-refused
title: kubectl logs fails for the Pods of one node
domain: troubleshooting
competency: Troubleshoot clusters and nodes
skills: [kubelet, container-logs]
pages: [kubelet]
docs:
  - {title: Troubleshooting Clusters, url: https://kubernetes.io/docs/tasks/debug/debug-cluster/}
  - {title: Set Kubelet Parameters Via A Configuration File, url: https://kubernetes.io/docs/tasks/administer-cluster/kubelet-config-file/}
difficulty: 2
minutes: 7
kubernetes: current
host: __NODE__
namespace: __NS__
values:
  node: [node02, node01]
  ns: [granary, cannery]
  shelf: [C7, F2]
task: |
  **Context**

  Since a security baseline was applied to node `__NODE__`, `kubectl logs` and `kubectl exec` fail for all of its Pods.
  The node is `Ready`.

  **Task**

  1. Fix `__NODE__` so that both commands work. The fix must persist across reboots.
  2. Write the log lines of the Pod `stocktake` in namespace `__NS__` that contain `MISMATCH` to `~/mismatches.txt`.

  Do not weaken the kubelet's authentication or authorization. Do not delete the Pod.
passages:
  1: kubelet#overview
  2: logs#overview
symptoms:
  - {passage: kubelet#the-kubelet-s-api, tutorial: request}
  - {items: [2], passage: logs#overview, tutorial: inspect}
hints:
  - items: [1]
    text: The API server connects to the kubelet for both commands. The error message shows the address and the port.
  - items: [1]
    text: On the node, `sudo ss -ltnp` shows the addresses on which the kubelet listens.
  - items: [1]
    text: Remove `address` from `/var/lib/kubelet/config.yaml`, or set it to `0.0.0.0`, and restart the kubelet.
prepare:
  - kubectl apply -f stocktake.yaml
  - settle
  - >-
    ssh __NODE__ 'sed -i -e "1i address: 127.0.0.1" -e "/^rotateCertificates/i readOnlyPort: 0" /var/lib/kubelet/config.yaml && systemctl restart kubelet'
  - sleep 60
checks:
  - id: reachable
    kind: converge
    title: kubectl logs and kubectl exec work
    why: The API server gets logs and exec streams from the kubelet, and metrics-server gets its metrics there too.
    weight: 35
    items: [1]
    skills: [kubelet]
    resource: nodes
    name: __NODE__
    first:
      - sleep 15
      - run: kubectl logs -n __NS__ stocktake
        expect: kubectl logs prints the log of stocktake
        found: kubectl logs fails
      - run: kubectl exec -n __NS__ stocktake -- true
        expect: kubectl exec runs a command in stocktake
        found: kubectl exec fails
    conditions:
      - that: hasCondition(object, "Ready")
        expect: node __NODE__ is Ready
        found: '"the node is not Ready"'
  - id: persists
    kind: converge
    title: The fix persists across a reboot
    why: The kubelet reads its flags and its configuration file again whenever it starts.
    weight: 15
    items: [1]
    skills: [kubelet]
    resource: nodes
    name: __NODE__
    first:
      - ssh __NODE__ reboot
      - sleep 90
      - run: kubectl get --raw /api/v1/nodes/__NODE__/proxy/healthz
        expect: the API server reaches the kubelet after a reboot
        found: the connection fails
    conditions:
      - that: hasCondition(object, "Ready")
        expect: node __NODE__ is Ready after a reboot
        found: '"the node is not Ready"'
  - id: lines
    kind: file
    title: mismatches.txt contains the matching log lines
    why: A report with missing or unrelated lines sends its reader to the wrong shelves.
    weight: 35
    items: [2]
    skills: [container-logs]
    path: mismatches.txt
    as: lines
    conditions:
      - that: size(value) == 2 && value[0].endsWith("MISMATCH shelf=__SHELF__ expected=40 counted=37") && value[1].endsWith("MISMATCH shelf=K1 expected=12 counted=15")
        expect: all log lines that contain MISMATCH, and no others
        found: value
  - id: secured
    kind: host
    title: The kubelet still authenticates and authorizes requests
    why: A kubelet that authorizes anonymous requests lets any host on the network run commands in its containers.
    weight: 10
    host: __NODE__
    kept: true
    conditions:
      - that: host.kubelet.?authentication.?anonymous.?enabled.orValue(false) == false
        expect: anonymous authentication is disabled
        main: true
        found: '"it is enabled"'
      - that: host.kubelet.?authorization.?mode.orValue("Webhook") == "Webhook"
        expect: the authorization mode Webhook
        main: true
      - that: host.kubelet.?readOnlyPort.orValue(0) == 0
        expect: no unauthenticated read-only port
        main: true
        found: '"the read-only port is enabled"'
  - id: pod
    kind: unchanged
    title: The Pod stocktake was not deleted
    why: Deleting a Pod also deletes its logs.
    weight: 5
    resource: pods
    namespace: __NS__
    name: stocktake
    fields: [metadata.uid]
explanation: |
  A kubelet connects to the API server to report that its node is `Ready`. `kubectl logs` and `kubectl exec` need the
  opposite direction. The kubelet's port is protected by authentication and authorization, which must stay enabled.
