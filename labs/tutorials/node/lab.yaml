kind: tutorial
id: node
order: 12
title: Inside a node
summary: Log in to a node, and work with the kubelet, the container runtime, and static Pods.
minutes: 15
kubernetes: current
skills: [kubelet, crictl, static-pods, node-health]
drills: [dr-crictl-id, dr-journal-lines, dr-ps-flag, dr-log-path, dr-unit-start, dr-static-pod-create]
lab: gen-cluster/static-pod
test: [gen-cluster/static-pod]
testChoices: [create, other-directory, request, port, variable]
cleanup:
  - ssh node01 rm -f /etc/kubernetes/manifests/beacon.yaml /tmp/beacon.yaml
reset:
  - ssh node01 'grep -q ^staticPodPath /var/lib/kubelet/config.yaml || kubeadm upgrade node phase kubelet-config'
  - ssh node01 systemctl start containerd
  - ssh node01 systemctl restart kubelet
steps:
  - id: ssh
    title: Log in to a node
    text: Some problems cannot be fixed with kubectl. A node is a Linux host, so log in to it with ssh.
    host: any
    solution: |-
      ssh node01
      hostname
    output: ['^node01$']
    explanation: >-
      The prompt now shows `node01`, and your commands run on that host until you run `exit`. In the exam, always check the
      prompt before you change anything. Most administrative commands on a node need `sudo`.
  - id: kubelet
    title: Check the kubelet
    text: >-
      The kubelet is the agent that runs the node's Pods. It is not a Pod itself, but a service of systemd, the Linux
      service manager. Show the first lines of its status.
    host: node01
    solution: systemctl status kubelet | head -5
    output: ['kubelet\.service', 'Active: ']
    explanation: >-
      `Active: active (running)` means that the kubelet is running now. `enabled`, in the line `Loaded`, means that it
      starts when the node boots. These two states are independent. `systemctl start` changes the first, and `systemctl
      enable` the second. The `Drop-In` file adds settings to the service, here the kubelet's command line.
  - id: journal
    title: Read the kubelet's log
    text: >-
      systemd collects the logs of its services in the journal. `-u` selects a service, `-n` sets the number of lines, and
      `--no-pager` prints long lines in full.
    host: node01
    solution: sudo journalctl -u kubelet -n 3 --no-pager
    output: ['node01 (kubelet|systemd)\[\d+\]']
    explanation: >-
      After the process name, each message starts with its severity: `I` for information, `W` for a warning, and `E` for an
      error. A healthy kubelet also logs occasional errors. If the kubelet fails to start, the reason is in the last lines.
  - id: runtime
    title: Check the container runtime
    text: >-
      The kubelet does not run containers itself. It calls a container runtime, which is the service `containerd` here.
      Show the status of that service.
    host: node01
    hints:
      - Use `systemctl status`, as for the kubelet.
    solution: systemctl status containerd | head -5
    output: ['containerd\.service', 'Active: ']
    explanation: >-
      If containerd stops, the node becomes `NotReady`. The kubelet also depends on the host: `df -h` shows whether a
      disk is full, `free -m` shows the memory, and `swapon --show` lists swap, with which the kubelet does not start by
      default.
    diagram: |
      systemd ─┬─> kubelet ──> API server
               │      v
               └─> containerd ──> containers
  - id: crictl
    title: List the containers
    text: >-
      `crictl` queries the container runtime directly. Find the container of kube-proxy.
    host: node01
    solution: sudo crictl ps --name kube-proxy
    output: ['^CONTAINER ', 'Running +kube-proxy']
    explanation: >-
      The first column is the container ID, which you can pass to `crictl logs`. Without `--name`, you see all running
      containers on this node, and `-a` adds those that have exited. crictl works even when the API server is down. `-q`
      prints only the IDs.
  - id: config
    title: Find the kubelet's configuration
    text: The kubelet reads its settings from `/var/lib/kubelet/config.yaml`. Look up one of them.
    host: node01
    solution: sudo grep staticPodPath /var/lib/kubelet/config.yaml
    output: ['^staticPodPath: ']
    explanation: >-
      The kubelet watches the directory `/etc/kubernetes/manifests`, and runs every Pod manifest that it finds there. These
      Pods are called static Pods. They need neither the scheduler nor the API server.
  - id: static
    title: Create a static Pod
    live: components
    text: >-
      This tutorial saved the manifest of a Pod as `/tmp/beacon.yaml` on the node. Run it as a static Pod. `cp FILE
      DIRECTORY` copies a file.
    host: node01
    prepare:
      - >-
        ssh node01 "printf '%s\n' 'apiVersion: v1' 'kind: Pod' 'metadata:' '  name: beacon' 'spec:' '  containers:' '  - name: beacon' '    image: nginx:1.27' > /tmp/beacon.yaml"
    hints:
      - Copy the file to `/etc/kubernetes/manifests/`, with `sudo`.
    solution: sudo cp /tmp/beacon.yaml /etc/kubernetes/manifests/
    eventually: [running]
    checks:
      - kind: host
        host: node01
        conditions:
          - {that: '"/etc/kubernetes/manifests/beacon.yaml" in host.files', expect: manifest}
      - kind: object
        resource: pods
        namespace: default
        name: beacon-node01
        conditions:
          - {that: 'object.status.phase == "Running"', expect: running}
    explanation: >-
      The kubelet found the file and started the container. The scheduler was not involved. To change or delete a static
      Pod, you edit or remove (`rm`) its file.
  - id: container
    title: Find its container
    text: Find the container `beacon` without kubectl.
    host: node01
    hints:
      - Use `sudo crictl ps`.
    solution: sudo crictl ps --name beacon
    output: ['Running +beacon']
    explanation: >-
      The runtime treats it like any other container. The logs of all containers on a node are also files, which are
      linked from `/var/log/containers`. Read them there when kubectl does not work.
  - id: mirror
    title: See it from the cluster
    text: Return to the host `base`, where kubectl is configured, and list the Pods.
    host: any
    solution: |-
      exit
      kubectl get pods
    output: ['^beacon-node01 ']
    explanation: >-
      `beacon-node01` is a mirror Pod: a read-only copy that the kubelet creates in the API, with the node's name as a
      suffix. If you delete it with kubectl, the container keeps running and the mirror Pod comes back.
  - id: controlplane
    title: The control plane uses static Pods
    text: >-
      `ssh HOST COMMAND` runs a single command on a host, and `ls DIRECTORY` lists files. List the manifests of the
      static Pods on the node `controlplane`.
    host: any
    hints:
      - The directory is `/etc/kubernetes/manifests` here too.
    solution: ssh controlplane sudo ls /etc/kubernetes/manifests
    output: ['kube-apiserver\.yaml']
    explanation: >-
      etcd (the database that stores all objects), the API server, the controller manager (which runs the controllers),
      and the scheduler are all static Pods. This is how they can start before the cluster exists. To change a
      component's flags, you edit its file here, and the kubelet recreates the Pod.
  - id: stop
    title: Stop the kubelet
    live: components
    text: Stop the kubelet on node01, and wait for the control plane to notice.
    prediction:
      question: What will happen to the containers on node01?
      verify: ssh node01 sudo crictl ps --name beacon
      choices:
        - text: They stop with the kubelet
          feedback: They are processes of the container runtime, not of the kubelet.
        - {text: They keep running, output: 'Running +beacon'}
    host: any
    hints:
      - Run `systemctl stop` on node01, with `sudo`.
    solution: ssh node01 sudo systemctl stop kubelet
    skip: 50
    eventually: [unready]
    checks:
      - kind: host
        host: node01
        conditions:
          - {that: host.units.kubelet.active != "active", expect: stopped}
      - kind: object
        resource: nodes
        name: node01
        conditions:
          - {that: 'object.status.conditions.exists(c, c.type == "Ready" && c.status != "True")', expect: unready}
    explanation: >-
      `kubectl get nodes` now shows node01 as `NotReady`, because the kubelet no longer sends heartbeats. The node's
      containers are still running in containerd, but Pods cannot be started or stopped there.
  - id: challenge
    title: 'Your turn: repair the node'
    text: Make node01 `Ready` again, and delete the static Pod `beacon` permanently.
    host: any
    challenge: true
    solution: |-
      ssh node01 sudo systemctl start kubelet
      ssh node01 sudo rm -f /etc/kubernetes/manifests/beacon.yaml
    also:
      as-root: |-
        ssh node01
        sudo -i
        mv /etc/kubernetes/manifests/beacon.yaml /root/
        systemctl restart kubelet
    wrong:
      mirror-pod: |-
        ssh node01 sudo systemctl start kubelet
        kubectl delete pod beacon-node01 --wait=false
    repairs: true
    eventually: [ready, gone]
    checks:
      - kind: host
        host: node01
        conditions:
          - {that: host.units.kubelet.active == "active", expect: started}
      - kind: host
        host: node01
        conditions:
          - {that: '!("/etc/kubernetes/manifests/beacon.yaml" in host.files)', expect: removed}
      - kind: object
        resource: nodes
        name: node01
        conditions:
          - {that: 'hasCondition(object, "Ready")', expect: ready}
      - kind: object
        resource: pods
        namespace: default
        conditions:
          - {that: 'objects.all(p, p.metadata.name != "beacon-node01")', expect: gone}
    explanation: >-
      The node is `Ready`, and the static Pod is gone. When a node is `NotReady`, log in to it, check `systemctl status
      kubelet`, and read `journalctl -u kubelet`. If you are still logged in to node01, run `exit` now. The official
      page is "Create static Pods" on kubernetes.io.
expectations:
  manifest: beacon.yaml in /etc/kubernetes/manifests
  running: the Pod is running (this takes a few seconds)
  stopped: the kubelet on node01 is stopped
  unready: node01 is NotReady (this takes 50 seconds)
  started: the kubelet on node01 is running
  removed: the manifest of the static Pod is removed
  ready: node01 is Ready (this takes a few seconds)
  gone: the mirror Pod is gone (this takes a few seconds)
