kind: tutorial
id: request
order: 13
title: Follow a request
summary: Watch the components turn a Deployment into a container, and see which commands need a kubelet.
minutes: 10
kubernetes: current
profile: standard
skills: [kubelet, container-logs, pod-placement]
drills: [dr-logs-grep]
lab: ts-kubelet-stopped
test: [incident/kubelet-stopped, incident/kubelet-client-ca]
movedSteps: {forward: repair}
steps:
  - id: watch
    title: Watch a Pod start
    live: components
    text: >-
      A watch (`-w`) is a request that stays open, so that the API server can send each change as it happens. Create a
      Deployment, and watch its Pod. `timeout` ends the watch after 15 seconds.
    solution: kubectl create deployment echo --image=nginx; timeout 15 kubectl get pods -w
    output: ['^echo-\S+ +1/1 +Running']
    checks:
      - kind: object
        resource: deployments.apps
        namespace: default
        name: echo
        conditions:
          - {that: 'true', expect: created}
    explanation: >-
      Each row after the first is a change to the Pod. Two rows look the same if the changed field has no column. The
      components use watches too: each one sees a change, acts on it, and writes the result back.
  - id: events
    title: Name the components
    text: A component records what it has done in an Event. List the Events with the component that reported each one.
    solution: kubectl get events -o custom-columns=BY:.reportingComponent,WHAT:.reason
    output: [Scheduled, Started]
    explanation: >-
      The list is sorted by object, not by time. First, the two controllers at the bottom created the ReplicaSet and
      the Pod. Then the scheduler chose a node, and the kubelet there started the container. None of them called
      another. Each reacted to a change in the API server.
  - id: filter
    title: How the scheduler filters nodes
    live: components
    text: >-
      The scheduler chooses a node in two stages. First, it filters out the nodes that cannot run a Pod. Apply
      `tutorial/giant.yaml`, a Pod that requests 64 CPUs, and read its events.
    hints:
      - Use `kubectl apply -f`, and then `kubectl describe pod giant`.
    given: [tutorial/giant.yaml]
    solution: |-
      kubectl apply -f tutorial/giant.yaml
      kubectl describe pod giant | tail -3
    output: [Insufficient cpu]
    explanation: >-
      The message counts the nodes that each filter removed: one has the taint of the control plane, and two have too
      little CPU. No node is left, so the Pod stays `Pending`.
  - id: score
    title: How the scheduler scores nodes
    live: scores
    text: >-
      In the second stage, the scheduler scores nodes. The Pod in `tutorial/picky.yaml` prefers controlplane with
      weight 100, and node01 with weight 50. Apply it.
    prediction:
      question: Where will the Pod run?
      verify: kubectl get pod picky -o jsonpath='{.spec.nodeName}'
      choices:
        - text: On controlplane
          feedback: A preference cannot bring back a node that was filtered out.
        - {text: On node01, output: '^node01$'}
        - text: Nowhere
          feedback: A preference that cannot be met never blocks a Pod.
    hints:
      - Use `kubectl apply -f`.
    given: [tutorial/picky.yaml]
    solution: kubectl apply -f tutorial/picky.yaml
    eventually: [running]
    checks:
      - kind: object
        resource: pods
        namespace: default
        name: picky
        conditions:
          - {that: 'true', expect: applied}
          - {that: 'object.status.phase == "Running"', expect: running}
    explanation: >-
      The taint removed controlplane before scoring. Of the other two, node01 scored higher. Free resources and the
      spread of replicas also count toward a score.
  - id: logs
    title: Read a log
    live: logs
    text: Print the log of the Pod `picky`.
    hints:
      - Use `kubectl logs`.
    solution: kubectl logs picky
    output: [^I am picky]
    explanation: >-
      Logs are not in etcd. They are files on the node, so the API server called the kubelet on node01, on port 10250,
      and passed on its response. `kubectl exec` takes the same path.
  - id: repair
    title: Repair a kubelet
    text: >-
      The kubelet on node02 now exits at startup. Read the error in its journal. Then correct the setting in
      `/var/lib/kubelet/config.yaml` on that node, and restart the kubelet.
    host: any
    prepare:
      - >-
        ssh node02 'sed -i s,/containerd.sock,/container.sock, /var/lib/kubelet/config.yaml && systemctl restart kubelet'
    hints:
      - >-
        On node02, run `sudo journalctl -u kubelet -n 3 --no-pager`. Compare the path in the error with `ls
        /var/run/containerd`. Edit the file with `sudo vim`, and run `sudo systemctl restart kubelet`.
    solution: |-
      ssh node02 sudo journalctl -u kubelet -n 3 --no-pager
      ssh -t node02 sudo vim /var/lib/kubelet/config.yaml; ssh node02 sudo systemctl restart kubelet
    edit: |2-
      -containerRuntimeEndpoint: unix:///var/run/containerd/container.sock
      +containerRuntimeEndpoint: unix:///var/run/containerd/containerd.sock
    wrong:
      only-restart: ssh node02 sudo systemctl restart kubelet
    checks:
      - kind: host
        host: node02
        conditions:
          - {that: host.units.kubelet.active == "active", expect: repaired}
    explanation: >-
      The kubelet reads this file only at startup, so restart it after every change. Its last error in the journal names
      the value that it cannot use. If that is a path, list the directory to find the right name, or compare the file
      with the one on a healthy node. If you are logged in to node02, run `exit` now.
  - id: stop
    title: Stop the kubelet
    live: components
    text: >-
      Stop the kubelet on node01, where `picky` runs. `disable` keeps a service from starting at boot, and `--now` also
      stops it.
    solution: ssh node01 sudo systemctl disable --now kubelet
    checks:
      - kind: host
        host: node01
        conditions:
          - {that: host.units.kubelet.active != "active", expect: stopped}
    explanation: >-
      The container keeps running. The opposite command is `systemctl enable --now`. The next two steps show which kubectl
      commands depend on the kubelet.
  - id: get
    title: Get the Pod
    text: List the Pod `picky`.
    prediction:
      question: What will kubectl show?
      choices:
        - {text: Running, output: '^picky +\d/1 +Running'}
        - text: Unknown
          feedback: Only the kubelet updates the status of a container.
        - text: An error
          feedback: The API server responds without calling the node.
    hints:
      - Use `kubectl get pod`.
    solution: kubectl get pod picky
    output: ['^picky +\d/1']
    explanation: >-
      `kubectl get` reads only what is stored in etcd. The status is the kubelet's last report, so it would be the same
      if the container had crashed since.
  - id: refused
    title: Read the log again
    live: logs
    text: Print the log of `picky` again.
    prediction:
      question: What will kubectl print?
      choices:
        - text: The same line as before
          feedback: The API server keeps no copy of a log.
        - {text: An error, output: '10250: connect: connection refused'}
    hints:
      - Use `kubectl logs`.
    solution: kubectl logs picky
    output: [':10250']
    explanation: >-
      The error comes from the API server, and names the address of node01 with port `10250`. If `get` works, but `logs`
      and `exec` fail, check the kubelet and the connection to it.
  - id: challenge
    title: 'Your turn: get the log back'
    live: logs
    text: >-
      Make `kubectl logs` work again for the Pod `picky`, also after a reboot of its node. Then print its log.
    challenge: true
    solution: |-
      ssh node01 sudo systemctl enable --now kubelet
      kubectl logs picky
    also:
      restart: |-
        ssh node01 sudo systemctl enable kubelet
        ssh node01 sudo systemctl restart kubelet
        kubectl logs pod/picky --tail=1
    wrong:
      not-enabled: |-
        ssh node01 sudo systemctl start kubelet
        kubectl logs picky
      other-node: |-
        ssh node02 sudo systemctl restart kubelet
        kubectl logs picky
    output: [^I am picky]
    checks:
      - kind: host
        host: node01
        conditions:
          - {that: host.units.kubelet.active == "active", expect: started}
          - {that: host.units.kubelet.enabled, expect: enabled}
    explanation: >-
      The kubelet and the API server call each other. The kubelet calls the API server to watch its Pods and to report
      their status. The API server calls the kubelet for `logs`, `exec` and `port-forward`. Either direction can fail
      while the other works. The official page is "Communication between Nodes and the Control Plane" on kubernetes.io.
expectations:
  created: Deployment echo
  applied: Pod picky
  running: Pod picky is running (this takes a few seconds)
  stopped: the kubelet on node01 is stopped
  started: the kubelet on node01 is running
  enabled: the kubelet on node01 starts at boot
  repaired: the kubelet on node02 is running
