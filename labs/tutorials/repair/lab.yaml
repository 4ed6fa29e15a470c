kind: tutorial
id: repair
order: 29
title: Repair the API server
summary: Find out why kubectl cannot connect, using only the tools on the control plane node.
minutes: 15
kubernetes: current
profile: standard
skills: [apiserver, static-pods]
drills: [dr-crictl-ended, dr-log-path, dr-ss-port, dr-crictl-logs, dr-static-pod-fix, dr-unit-reload]
lab: incident/apiserver-etcd-port
test: [incident/apiserver-flag, incident/apiserver-yaml]
prepare:
  - >-
    ssh controlplane 'sed -i s/--authorization-mode=/--authorization-modes=/
    /etc/kubernetes/manifests/kube-apiserver.yaml'
  - sleep 150
steps:
  - id: symptom
    title: See the symptom
    text: The API server's configuration in this temporary cluster was just changed. Try to list the nodes.
    hints:
      - Use `kubectl get nodes`.
    solution: kubectl get nodes
    output: ['refused']
    explanation: >-
      "Refused" means that the host is reachable, but nothing listens on that port. First compare the address with the
      expected one: the control plane node, port 6443. It is correct, so the kubeconfig is not the cause. Continue on
      the node, and check each link of this chain.
    diagram: |
      kubelet ─> manifest ─> container ─> etcd
      journalctl             crictl logs
  - id: ports
    title: List the open ports
    text: >-
      `ss` lists sockets. Show those that listen (`-l`) for TCP (`-t`), with port numbers (`-n`) and processes (`-p`).
    host: any
    solution: |-
      ssh controlplane
      sudo ss -lntp
    output: [':2379 ']
    explanation: >-
      etcd listens on port 2379, and the kubelet on 10250, so both are running. No process listens on 6443, the port of
      the API server.
  - id: exited
    title: Find the exited container
    text: >-
      crictl works without the API server. `-a` includes containers that are not running, and `--state` selects one
      state.
    host: controlplane
    solution: sudo crictl ps -a --state exited
    output: ['Exited +kube-apiserver']
    scrollUp: true
    explanation: >-
      The container `kube-apiserver` starts and exits, and ATTEMPT counts its restarts. The kubelet has therefore
      accepted the manifest, and the program itself fails. The ID changes with every restart. The scheduler and the
      controller manager exited too, but only because they lost the API server. The `install-cni` containers are init
      containers, which exit normally.
  - id: logs
    title: Read its log
    text: Find out why the container `kube-apiserver` exited.
    host: controlplane
    hints:
      - Pass the ID in the first column to `sudo crictl logs`.
    solution: sudo crictl logs --tail=5 $(sudo crictl ps -aq --name kube-apiserver | head -1)
    output: ['unknown flag']
    explanation: >-
      The API server does not know the flag `--authorization-modes`. A component exits if a flag is unknown, a value is
      invalid, or a file is missing. The reason is usually in the last line.
  - id: files
    title: Read the log file
    text: >-
      Each container's log is also a file on the node, which you can read without an ID. `tail` prints the last lines of
      a file.
    host: controlplane
    solution: sudo tail /var/log/containers/kube-apiserver-*
    output: ['stderr F .*unknown flag']
    explanation: >-
      The file names have the form `POD_NAMESPACE_CONTAINER-ID.log`, and are links to `/var/log/pods`. Each line has a
      time and a stream, here `stderr`. `crictl logs` keeps that stream, so add `2>&1` to pass its errors to a pipe or a
      file.
  - id: evidence
    title: Save the error
    text: Write only the log line with the error to `/tmp/error.txt` on this node.
    host: controlplane
    hints:
      - Append `2>&1 | grep unknown > /tmp/error.txt` to the `crictl logs` command.
    solution: >-
      sudo crictl logs $(sudo crictl ps -aq --name kube-apiserver | head -1) 2>&1 | grep 'unknown flag' > /tmp/error.txt
    also:
      log-file: sudo grep -h unknown /var/log/containers/kube-apiserver-* | tail -1 > /tmp/error.txt
      both-files: sudo grep unknown /var/log/containers/kube-apiserver-* > /tmp/error.txt
      filtered: sudo tail /var/log/containers/kube-apiserver-* | grep unknown > /tmp/error.txt
    wrong:
      stdout-only: sudo crictl logs $(sudo crictl ps -aq --name kube-apiserver | head -1) > /tmp/error.txt
    checks:
      - kind: host
        host: controlplane
        conditions:
          - that: >-
              "/tmp/error.txt" in host.files && host.files["/tmp/error.txt"].lines.size() > 0 &&
              host.files["/tmp/error.txt"].lines.all(l, l.contains("unknown flag"))
            expect: evidence
    explanation: >-
      Save what a task asks for before you fix the fault. When the manifest changes, the kubelet replaces the Pod and
      deletes its logs.
  - id: fix
    title: Fix the flag
    text: >-
      The correct name is `--authorization-mode`. Fix the API server's manifest, and wait until the API server runs.
      That is quick here, but takes up to a minute in a test, an exam or a real cluster.
    host: controlplane
    hints:
      - Run `sudo vim /etc/kubernetes/manifests/kube-apiserver.yaml`.
    solution: sudo vim /etc/kubernetes/manifests/kube-apiserver.yaml
    edit: |2-
      -    - --authorization-modes=Node,RBAC
      +    - --authorization-mode=Node,RBAC
    wrong:
      deleted: sudo sed -i /--authorization-modes/d /etc/kubernetes/manifests/kube-apiserver.yaml
    skip: 30
    eventually: [up]
    checks:
      - kind: host
        host: controlplane
        conditions:
          - that: >-
              host.files[?"/etc/kubernetes/manifests/kube-apiserver.yaml"].?text.orValue("").contains("--authorization-mode=Node,RBAC")
            expect: corrected
          - {that: '"kube-apiserver" in host.processes', expect: up}
      - kind: object
        resource: namespaces
        name: default
        conditions:
          - {that: 'true', expect: up}
    explanation: >-
      The kubelet noticed the change and recreated the Pod. This flag enables authorizers such as RBAC. Deleting it
      would also have started the API server, but with authorization turned off. Correct a misspelled flag instead of
      removing it.
  - id: admission
    title: Read the other flags
    text: >-
      Admission plugins check or change a request after it is authorized. Find the flag in the same manifest that
      enables additional plugins.
    host: controlplane
    hints:
      - Search the file for `admission` with `sudo grep`.
    solution: sudo grep admission /etc/kubernetes/manifests/kube-apiserver.yaml
    output: ['--enable-admission-plugins=']
    explanation: >-
      The value is a comma-separated list, in which every name must be exact. `NodeRestriction` limits each kubelet to
      its own Node and Pods. The documentation lists the others, such as `DenyServiceExternalIPs`. Also know
      `--etcd-servers`, etcd's address, and the flags for certificate files.
  - id: backup
    title: Back up the manifest
    text: Before you edit a manifest, keep a copy. Copy `kube-apiserver.yaml` to the directory `/root`.
    host: controlplane
    hints:
      - Use `sudo cp`. The file is in `/etc/kubernetes/manifests`.
    solution: sudo cp /etc/kubernetes/manifests/kube-apiserver.yaml /root/
    checks:
      - kind: host
        host: controlplane
        conditions:
          - {that: '"/root/kube-apiserver.yaml" in host.files', expect: copied}
    explanation: >-
      Never keep the copy in the manifest directory. The kubelet reads every file there whose name does not start with a
      dot, even `kube-apiserver.yaml.bak`, and the copy can override your changes.
  - id: yaml
    title: Break the YAML
    text: >-
      Now cause a different fault: remove the colon after `metadata`.
    prediction:
      question: What will crictl ps -a show for the API server?
      verify: >-
        id=$(sudo crictl ps -aq --name kube-apiserver); sleep 90; sudo crictl ps -aq --name kube-apiserver | grep -cvxF
        "$id"; sudo crictl ps -q --name kube-apiserver | wc -l
      choices:
        - text: A container that keeps crashing
          feedback: A container can crash only if the kubelet can read its manifest.
        - {text: No new container, output: '^0\n0$'}
    host: controlplane
    solution: sudo vim /etc/kubernetes/manifests/kube-apiserver.yaml
    edit: |2-
      -metadata:
      +metadata
    skip: 30
    eventually: [down]
    checks:
      - kind: host
        host: controlplane
        conditions:
          - that: >-
              !("metadata:" in
              host.files[?"/etc/kubernetes/manifests/kube-apiserver.yaml"].?text.orValue("").split("\n"))
            expect: broken
          - {that: '!("kube-apiserver" in host.processes)', expect: down}
    explanation: >-
      The API server is down, and `sudo crictl ps -a` shows no new attempts. The kubelet cannot parse the file, so it
      starts no container, and there is no container log.
  - id: journal
    title: Find the kubelet's error
    text: Find the message about this manifest in the kubelet's log. The log is long, so filter it.
    host: controlplane
    hints:
      - Pipe `sudo journalctl -u kubelet` to `grep manifest`.
    solution: sudo journalctl -u kubelet | grep manifest | tail -3
    output: ['Could not process manifest file']
    explanation: >-
      The message names the file and the line of the syntax error. The many "connection refused" messages in this log
      are only a consequence: the kubelet cannot reach the API server either.
  - id: revert
    title: Restore the manifest
    text: Undo the change, and wait until the API server runs.
    host: controlplane
    hints:
      - Copy your backup from `/root` to `/etc/kubernetes/manifests`.
    solution: sudo cp /root/kube-apiserver.yaml /etc/kubernetes/manifests/
    skip: 30
    eventually: [up]
    checks:
      - kind: host
        host: controlplane
        conditions:
          - that: >-
              "metadata:" in host.files[?"/etc/kubernetes/manifests/kube-apiserver.yaml"].?text.orValue("").split("\n")
            expect: valid
          - {that: '"kube-apiserver" in host.processes', expect: up}
      - kind: object
        resource: namespaces
        name: default
        conditions:
          - {that: 'true', expect: up}
    explanation: >-
      The API server is back. If a container exits, read the container's log. If there is no container, read the
      kubelet's log.
  - id: challenge
    title: 'Your turn: another outage'
    text: >-
      The control plane was just changed again, and kubectl stops working within seconds. Find the cause, and fix it.
      The component that reports an error is not always the broken one.
    host: any
    prepare:
      - ssh controlplane 'sed -i s/server.crt/server.cert/ /etc/kubernetes/manifests/etcd.yaml'
    challenge: true
    solution: |-
      sudo crictl ps -a
      sudo crictl logs $(sudo crictl ps -aq --name etcd | head -1)
      sudo ls /etc/kubernetes/pki/etcd
      sudo vim /etc/kubernetes/manifests/etcd.yaml
    edit: |2-
      -    - --cert-file=/etc/kubernetes/pki/etcd/server.cert
      +    - --cert-file=/etc/kubernetes/pki/etcd/server.crt
    also:
      copied-certificate: sudo cp /etc/kubernetes/pki/etcd/server.crt /etc/kubernetes/pki/etcd/server.cert
    wrong:
      restart: sudo systemctl restart kubelet
      backup: sudo cp /root/kube-apiserver.yaml /etc/kubernetes/manifests/
    skip: 300
    eventually: [up]
    checks:
      - kind: host
        host: controlplane
        conditions:
          - that: >-
              host.files[?"/etc/kubernetes/manifests/etcd.yaml"].?lines.orValue([]).exists(l, l.startsWith("-
              --cert-file=") && l.split("=")[1] in host.files)
            expect: cause
          - {that: '"kube-apiserver" in host.processes && "etcd" in host.processes', expect: up}
      - kind: object
        resource: namespaces
        name: default
        conditions:
          - {that: 'true', expect: up}
    explanation: >-
      etcd exited because its certificate file did not exist, and the API server cannot work without etcd. When the API
      server's log mentions port 2379, check etcd next. The official page is "Debugging Kubernetes nodes with crictl" on
      kubernetes.io.
expectations:
  evidence: only the line with the error in /tmp/error.txt on controlplane
  corrected: the flag `--authorization-mode=Node,RBAC` in the manifest
  up: the API server responds (this can take a few minutes)
  copied: a copy at /root/kube-apiserver.yaml
  broken: no colon after metadata in the manifest
  down: the API server has stopped (this takes a few seconds)
  valid: the original manifest of the API server
  cause: the cause of the outage is fixed
