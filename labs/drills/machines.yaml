group: machines
kubernetes: current
skills: [crictl]
values:
  pod: [lathe, anvil, forge]
  node: [node01, node02]
  file: [report, answer, result]
drills:
  - id: dr-crictl-id
    title: crictl ps
    par_seconds: 23
    goal: Write the container ID of the Pod `__POD__`, as `crictl` on `node02` shows it, to `/opt/drill/id.txt` on `base`.
    tip: '`-q` prints only IDs. A redirection outside the quotes of `ssh` writes the file on the host where you typed it.'
    files: &lathe
      __POD__.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: {name: __POD__}
        spec:
          nodeName: node02
          containers: [{name: __POD__, image: 'busybox:1.37', command: [sh, -c, 'echo turning; exec sleep 1d']}]
    prepare: &withLathe
      - kubectl create -f __POD__.yaml
      - settle
    checks:
      - kind: file
        path: /opt/drill/id.txt
        as: word
        with:
          pod: {resource: pods, namespace: default, name: __POD__}
        conditions:
          - {that: 'value.matches("^[0-9a-f]{12,}$") && pod.status.containerStatuses[0].containerID.startsWith("containerd://" + value)', expect: the container ID, found: value}
    solution:
      - ssh node02 sudo crictl ps -q --name __POD__ > /opt/drill/id.txt
    also:
      - ["kubectl get pod __POD__ -o jsonpath='{.status.containerStatuses[0].containerID}' | cut -d/ -f3 > /opt/drill/id.txt"]
    wrong:
      - ['ssh node02 sudo crictl pods -q --name __POD__ > /opt/drill/id.txt']
      - ['ssh node01 sudo crictl ps -q --name __POD__ > /opt/drill/id.txt']
  - id: dr-crictl-stop
    title: crictl stop
    par_seconds: 25
    goal: On `node02`, restart the container of the Pod `__POD__` without deleting the Pod.
    tip: The kubelet restarts a stopped container according to the Pod's restart policy. Single quotes run `$(...)` on the node.
    files: *lathe
    prepare: *withLathe
    checks:
      - kind: converge
        resource: pods
        namespace: default
        name: __POD__
        conditions:
          - {that: 'object.status.containerStatuses[0].restartCount > 0 && object.status.containerStatuses[0].state.?running.hasValue()', expect: a running container with at least 1 restart, found: '(object.status.containerStatuses[0].state.?running.hasValue() ? "running" : "not running") + " (restarts: " + string(object.status.containerStatuses[0].restartCount) + ")"'}
      - {kind: unchanged, resource: pods, namespace: default, name: __POD__, fields: [metadata.uid]}
    solution:
      - ssh node02 'sudo crictl stop $(sudo crictl ps -q --name __POD__)'
    also:
      - ['ssh node02 "sudo crictl ps -q --name __POD__ | xargs sudo crictl stop"']
    wrong:
      - ['kubectl replace --force -f <(kubectl get pod __POD__ -o yaml)']
      - ['ssh node02 sudo systemctl restart kubelet']
    exemptions:
      - {proof: findings, scripts: ['2'], reason: The container is unchanged and the finding says so.}
  - id: dr-crictl-image
    title: crictl rmi
    par_seconds: 15
    goal: On `node01`, remove the unused container image `__IMAGE__`.
    tip: Each node has its own images. `crictl images` lists them, and `crictl rmi --prune` removes all unused ones.
    values:
      image: ['busybox:1.36', 'nginx:1.27']
    prepare:
      - ssh node01 crictl pull __IMAGE__
    checks:
      - kind: host
        host: node01
        conditions:
          - {that: 'host.images.all(i, !i.endsWith("/__IMAGE__"))', expect: no image __IMAGE__ on node01, found: '"the image is still present"'}
    solution:
      - ssh node01 sudo crictl rmi __IMAGE__
    wrong:
      - ['ssh node02 sudo crictl rmi __IMAGE__']
    exemptions:
      - {proof: findings, scripts: ['1'], reason: The proof does not compare the images of hosts.}
  - id: dr-crictl-ended
    title: crictl ps --state
    par_seconds: 24
    goal: On `__NODE__`, write the number of exited containers to `/tmp/__FILE__.txt`.
    tip: By default, `crictl ps` lists only running containers. `-q` omits the header, so `wc -l` counts correctly.
    files:
      jobs.yaml: |
        apiVersion: batch/v1
        kind: Job
        metadata: {name: rivets}
        spec:
          completions: 2
          parallelism: 2
          template:
            spec:
              nodeName: __NODE__
              restartPolicy: Never
              containers: [{name: rivets, image: 'busybox:1.37', command: [sh, -c, exit 0]}]
    prepare:
      - kubectl create -f jobs.yaml
      - settle
    checks:
      - kind: host
        host: __NODE__
        run: {ended: crictl ps -a -q --state exited | wc -l}
        conditions:
          - {that: '"/tmp/__FILE__.txt" in host.files && host.files["/tmp/__FILE__.txt"].text.trim() == ended.stdout.trim()', expect: the number of exited containers, found: '"/tmp/__FILE__.txt" in host.files ? (host.files["/tmp/__FILE__.txt"].text.trim() == "" ? "an empty file" : host.files["/tmp/__FILE__.txt"].text.trim()) : "/tmp/__FILE__.txt does not exist"'}
    solution:
      - ssh __NODE__ 'sudo crictl ps -aq --state exited | wc -l > /tmp/__FILE__.txt'
    wrong:
      - ['ssh __NODE__ "sudo crictl ps -aq | wc -l > /tmp/__FILE__.txt"']
      - ['ssh __NODE__ "sudo crictl ps -a | grep -c Running > /tmp/__FILE__.txt"']
    exemptions:
      - {proof: test-objects, reason: A debug container that has exited changes the answer.}
  - id: dr-journal-lines
    skills: [kubelet]
    title: journalctl -u
    par_seconds: 22
    goal: On `__NODE__`, write the last __LINES__ lines of the kubelet's journal to `/tmp/kubelet.log`.
    tip: '`-u` selects the unit, and `-n` the number of lines. `-f` follows the journal.'
    values:
      lines: [5, 3]
    checks:
      - kind: host
        host: __NODE__
        run: {logged: journalctl -u kubelet -n __LINES__ --no-pager}
        conditions:
          - {that: '"/tmp/kubelet.log" in host.files && host.files["/tmp/kubelet.log"].text == logged.stdout', expect: the last __LINES__ lines of the kubelet's journal, found: '"/tmp/kubelet.log" in host.files ? (size(host.files["/tmp/kubelet.log"].lines) == __LINES__ ? "__LINES__ lines that do not match the journal" : "a line count of " + string(size(host.files["/tmp/kubelet.log"].lines))) : "/tmp/kubelet.log does not exist"'}
    solution:
      - ssh __NODE__ 'sudo journalctl -u kubelet -n __LINES__ > /tmp/kubelet.log'
    also:
      - ['ssh __NODE__ "sudo journalctl -u kubelet | tail -n __LINES__ > /tmp/kubelet.log"']
    wrong:
      - ['ssh __NODE__ "sudo journalctl -n __LINES__ -u containerd > /tmp/kubelet.log"']
      - ['ssh __NODE__ "sudo journalctl -u kubelet > /tmp/kubelet.log"']
  - id: dr-ss-port
    skills: [node-health]
    title: ss -lntp
    par_seconds: 27
    goal: Find the process that listens on port __PORT__ on `node01`, and write its name to `/opt/drill/who.txt` on `base`.
    tip: '`-lntp` means listening, numeric, TCP and process. You need `sudo` to see the processes of other users.'
    values:
      listener: [{port: 10249, process: kube-proxy}, {port: 10248, process: kubelet}]
    checks:
      - kind: file
        path: /opt/drill/who.txt
        as: word
        conditions:
          - {that: value == "__PROCESS__", expect: the name of the listening process, found: value}
    solution:
      - ssh node01 'sudo ss -lntp | grep __PORT__' | cut -d'"' -f2 > /opt/drill/who.txt
    wrong:
      - ['echo containerd > /opt/drill/who.txt']
  - id: dr-unit-enable
    skills: [node-health]
    title: systemctl enable
    par_seconds: 17
    goal: On `node01`, ensure that the `__UNIT__` service starts at boot and stays running.
    tip: '`enable` starts a service at boot, and `start` starts it now. `enable --now` does both.'
    values:
      unit: [kubelet, containerd]
    prepare:
      - ssh node01 systemctl disable __UNIT__
    checks:
      - kind: host
        host: node01
        conditions:
          - {that: host.units.__UNIT__.enabled, expect: __UNIT__ enabled, found: '"the service is disabled"'}
          - {that: host.units.__UNIT__.active == "active", expect: __UNIT__ active, found: host.units.__UNIT__.active}
    solution:
      - ssh node01 sudo systemctl enable __UNIT__
    wrong:
      - ['ssh node01 sudo systemctl restart __UNIT__']
      - ['ssh node02 sudo systemctl enable __UNIT__']
    exemptions:
      - {proof: findings, scripts: ['2'], reason: The difference is a symbolic link of systemd.}
  - id: dr-ps-flag
    skills: [apiserver, static-pods]
    title: ps aux
    par_seconds: 38
    goal: Write the value of the `--__FLAG__` flag of kube-apiserver on `controlplane` to `/opt/drill/value.txt` on `base`.
    tip: '`ps` shows the flags of the running process. They come from its static Pod manifest in `/etc/kubernetes/manifests`.'
    values:
      option: [{flag: service-cluster-ip-range, setting: 10.96.0.0/12}, {flag: authorization-mode, setting: 'Node,RBAC'}]
    checks:
      - kind: file
        path: /opt/drill/value.txt
        as: word
        conditions:
          - {that: value == "__SETTING__", expect: only the value of --__FLAG__, found: value}
    solution:
      - ssh controlplane 'ps aux | grep -o -- "--__FLAG__=[^ ]*" | head -n 1' | cut -d= -f2 > /opt/drill/value.txt
    also:
      - ['ssh controlplane sudo grep __FLAG__ /etc/kubernetes/manifests/kube-apiserver.yaml | cut -d= -f2 > /opt/drill/value.txt']
    wrong:
      - ['ssh controlplane sudo grep __FLAG__ /etc/kubernetes/manifests/kube-apiserver.yaml > /opt/drill/value.txt']
  - id: dr-log-path
    skills: [container-logs]
    title: container log file
    par_seconds: 25
    goal: Find the container log file of the Pod `__POD__` on `node02`, and write its full path to `/opt/drill/path.txt` on `base`.
    tip: The logs are in `/var/log/pods`. `/var/log/containers` has a link to each, whose name starts with the Pod's name.
    files: *lathe
    prepare: *withLathe
    checks:
      - kind: file
        path: /opt/drill/path.txt
        as: word
        conditions:
          - {that: 'value.matches("^/var/log/pods/default___POD___[-0-9a-f]+/__POD__/0.log$") || value.matches("^/var/log/containers/__POD___default___POD__-[0-9a-f]+.log$")', expect: the full path of the container's log file, found: value}
    solution:
      - ssh node02 'ls /var/log/containers/__POD__*' > /opt/drill/path.txt
    also:
      - ['ssh node02 "sudo find /var/log/pods -path ''*__POD__*.log''" > /opt/drill/path.txt']
      - ['ssh node02 ''sudo crictl inspect $(sudo crictl ps -q --name __POD__) | jq -r .status.logPath'' > /opt/drill/path.txt']
    wrong:
      - ['ssh node02 ls /var/log/containers > /opt/drill/path.txt']
      - ['echo /var/log/__POD__.log > /opt/drill/path.txt']
  - id: dr-sysctl-set
    skills: [host-preparation]
    title: sysctl -w
    par_seconds: 23
    goal: On `__NODE__`, set the kernel parameter `net.netfilter.nf_conntrack_max` to __LIMIT__ now. It does not have to persist.
    tip: '`sysctl -w` changes only the running kernel. `sysctl NAME` prints the value.'
    values:
      limit: [196608, 327680, 393216, 524288, 655360, 786432]
    checks:
      - kind: host
        host: __NODE__
        run: {current: 'sysctl -n net.netfilter.nf_conntrack_max'}
        conditions:
          - {that: current.stdout.trim() == "__LIMIT__", expect: the current value __LIMIT__, found: current.stdout.trim()}
    solution:
      - ssh __NODE__ sudo sysctl -w net.netfilter.nf_conntrack_max=__LIMIT__
    wrong:
      - ['ssh __NODE__ sysctl -w net.netfilter.nf_conntrack_max=__LIMIT__']
  - id: dr-sysctl-persist
    skills: [host-preparation]
    title: sysctl --system
    par_seconds: 35
    goal: On `__NODE__`, set the kernel parameter `net.netfilter.nf_conntrack_max` to __LIMIT__, both now and after a reboot.
    tip: 'The files in `/etc/sysctl.d` must end with `.conf`. `sysctl --system` loads them as a boot does.'
    values:
      limit: [196608, 327680, 393216, 524288, 655360, 786432]
    checks:
      - kind: host
        host: __NODE__
        run: {current: 'sysctl -n net.netfilter.nf_conntrack_max'}
        conditions:
          - {that: current.stdout.trim() == "__LIMIT__", expect: the current value __LIMIT__, found: current.stdout.trim()}
      - kind: host
        host: __NODE__
        run: {current: 'sysctl -w net.netfilter.nf_conntrack_max=131072 > /dev/null; sysctl --system > /dev/null; sysctl -n net.netfilter.nf_conntrack_max'}
        conditions:
          - {that: current.stdout.trim() == "__LIMIT__", expect: the value __LIMIT__ after a reboot, found: current.stdout.trim()}
    solution:
      - ssh __NODE__
      - echo net.netfilter.nf_conntrack_max=__LIMIT__ | sudo tee /etc/sysctl.d/limit.conf
      - sudo sysctl --system
    wrong:
      - ['ssh __NODE__ sudo sysctl -w net.netfilter.nf_conntrack_max=__LIMIT__']
