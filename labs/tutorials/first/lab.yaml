kind: tutorial
id: first
order: 1
title: How Kubernetes works
summary: Create a Deployment, fail a node, and see how the components restore the desired state.
minutes: 10
kubernetes: current
skills: [deployments, node-maintenance]
terms: [API server, Cluster, Container, Control plane, Controller, Cordon, DaemonSet, Deployment, Desired state, Drain,
  Endpoint, etcd, Evict, Image, kubectl, Kubelet, Label, Node, Object, Pod, Replica, ReplicaSet, Scheduler, Service]
drills: [dr-create-deploy, dr-cordon-drain, dr-uncordon]
lab: gen-cluster/drain
test: [gen-cluster/drain]
testChoices: [cordoned, local-data]
# These steps are now in the tutorial control-plane.
movedSteps: {keys: service, copy: service, overtake: service, refused: service, elect: service, restore: service, rules: tidy}
cleanup:
  - kubectl delete service -l app=welcome
  - kubectl delete deployment,service welcome --ignore-not-found --wait=false
reset:
  - ssh node01 systemctl restart kubelet
  - ssh node02 systemctl restart kubelet
  - kubectl uncordon node01 node02
  - kubectl delete deployment,service hello --ignore-not-found --wait=false
steps:
  - id: ask
    title: Create a Deployment
    live: architecture
    text: >-
      Kubernetes runs applications for you, and you control it with the command `kubectl`. Create a Deployment named
      hello, which runs 2 replicas (copies) of the web server nginx.
    solution: kubectl create deployment hello --image=nginx --replicas=2
    remove: kubectl delete deployment hello
    eventually: [ready]
    instead: &why {able: kubectl events --types=Warning}
    checks:
      - &hello
        kind: object
        resource: deployments.apps
        namespace: default
        name: hello
        conditions:
          - {that: object.spec.replicas == 2, expect: two}
          - {that: 'object.spec.template.spec.containers.all(c, c.image.matches("^nginx(:.*)?$"))', expect: nginx}
      - &able
        kind: object
        resource: pods
        namespace: default
        selector: app=hello
        conditions:
          - that: >-
              objects.all(p, !conditions(p).exists(c, c.type == "PodScheduled" && c.status == "False") &&
              !containerStatuses(p).exists(s, s.state.?waiting.?reason.orValue("").matches("^Err|BackOff$")))
            expect: able
      - kind: object
        resource: deployments.apps
        namespace: default
        name: hello
        conditions:
          - {that: 'replicas(object).ready == 2', expect: ready}
    explanation: >-
      The API server stored your Deployment in its database, etcd. Controllers created a Pod for each replica. The
      scheduler chose a node (a computer) for each Pod, and the kubelet, the agent on that node, started it.
  - id: list
    title: List the Pods
    live: components
    text: >-
      Everything that the API server stores, such as a Pod, is an object. `kubectl get` lists the objects of a type. A
      label is a tag on an object, and `-l` selects objects by label. The Deployment gave its Pods the label
      `app=hello`.
    solution: kubectl get pods -l app=hello
    output: ['^hello-\S+ +\d/1 ']
    explanation: >-
      Each row is one Pod, named after the Deployment. `Running` means that its container has started. A container is a
      running copy of an image, a packaged application such as nginx. Add `-o wide` to see the node of each Pod.
  - id: replace
    title: Delete the Pods
    live: components
    text: >-
      Press 1, 2 or 3 to answer the question below, and then delete both Pods. `kubectl delete` takes the same
      arguments as `kubectl get`.
    prediction:
      question: Which Pods will exist afterward?
      verify: kubectl get pods -l app=hello
      choices:
        - text: None
          feedback: You deleted the Pods, but not the Deployment that requires them.
        - text: 'The same two, restarted'
          feedback: A deleted Pod never returns. A Deployment creates one with a new name.
        - {text: Two new Pods, output: '(hello-\S+ +1/1 +Running +0 +1?\ds\n){2}'}
    hints:
      - Press ↑ to recall the previous command, and replace `get` with `delete`.
    solution: kubectl delete pod -l app=hello
    checks:
      - *hello
      - kind: object
        resource: pods
        namespace: default
        selector: app=hello
        with:
          owners: {resource: replicasets.apps, namespace: default, selector: app=hello}
        conditions:
          - {that: 'size(objects) > 0 && objects.all(p, owners.all(s, p.metadata.creationTimestamp > s.metadata.creationTimestamp))', expect: younger}
    explanation: >-
      Both Pods were deleted and immediately replaced. The Deployment has a ReplicaSet, which records the desired state:
      2 replicas. A controller continuously compares this with the current state, and creates any missing Pods.
  - id: cordon
    title: Cordon a node
    live: components
    text: >-
      node01 needs maintenance. First, prevent new Pods from being scheduled on it. This is called cordoning the node.
    solution: kubectl cordon node01
    checks:
      - kind: object
        resource: nodes
        name: node01
        conditions:
          - {that: 'isCordoned(object)', expect: closed}
    explanation: >-
      The Pods on node01 keep running. The scheduler, which selects a node for each new Pod, skips node01 from now on.
  - id: nodes
    title: List the nodes
    live: components
    text: >-
      Together, the nodes form a cluster. They are objects too. List them, and find the one that you cordoned.
    hints:
      - Use `kubectl get` with the type `nodes`.
    solution: kubectl get nodes
    output: ['^node01 +\w*Ready']
    explanation: >-
      node01 is `Ready`, which means healthy, and `SchedulingDisabled`. The node `controlplane` runs the control plane:
      the API server, the controllers, and the scheduler. Your Pods run on the other two nodes.
  - id: drain
    title: Drain the node
    live: components
    text: >-
      Next, evict (remove) the Pods that are running on node01. This is called draining the node. The first flag skips
      DaemonSet Pods, which must run on every node. The second allows temporary (emptyDir) data to be deleted.
    solution: kubectl drain node01 --ignore-daemonsets --delete-emptydir-data
    replay: kubectl drain node01 --pod-selector=app=hello
    eventually: [moved]
    instead: *why
    checks:
      - *hello
      - kind: object
        resource: pods
        conditions:
          - that: objects.all(p, nodeName(p) != "node01" || ownedBy(p, "DaemonSet") || ownedBy(p, "Node"))
            expect: emptied
      - kind: object
        resource: nodes
        name: node01
        conditions:
          - {that: 'isCordoned(object)', expect: closed}
      - *able
      - kind: object
        resource: pods
        namespace: default
        selector: app=hello
        conditions:
          - that: objects.filter(p, nodeName(p) == "node02" && hasCondition(p, "Ready")).size() == 2
            expect: moved
    explanation: >-
      Pods never move between nodes. The hello Pod on node01 was deleted, a controller created a replacement, and the
      scheduler assigned it to node02. The output also lists the node's system Pods. You could now shut down node01
      without affecting the application.
  - id: uncordon
    title: Uncordon the node
    live: components
    text: The maintenance is complete. Uncordon node01, so that it accepts new Pods again.
    prediction:
      question: Where will the 2 Pods run afterward?
      verify: kubectl get pods -l app=hello -o jsonpath='{.items[*].spec.nodeName}'
      choices:
        - text: One on each node
          feedback: The scheduler places only new Pods, and does not rebalance.
        - {text: Both on node02, output: '^node02 node02$'}
        - text: Both on node01
          feedback: Nothing remembers where an evicted Pod used to run.
    hints:
      - The opposite of `cordon` is `uncordon`.
    solution: kubectl uncordon node01
    checks:
      - kind: object
        resource: nodes
        name: node01
        conditions:
          - {that: '!isCordoned(object)', expect: opened}
    explanation: >-
      The Pods do not move back, because the 2 desired replicas are already running. Only new Pods can be scheduled on node01.
      Both replicas are now on node02, and in the next step, node02 fails.
  - id: silence
    title: Simulate a node failure
    live: components
    text: >-
      The kubelet on each node starts the node's Pods and sends a heartbeat every 10 seconds. To simulate a failure of
      node02, stop its kubelet. `ssh` runs a command on another host, `sudo` runs it as the administrator, and
      `systemctl` stops and starts system services.
    solution: ssh node02 sudo systemctl stop kubelet
    replayUntil: return
    checks:
      - kind: host
        host: node02
        conditions:
          - {that: host.units.kubelet.active != "active", expect: silent}
    explanation: >-
      Nothing has changed yet. For the first 50 seconds, `kubectl get nodes` still reports node02 as Ready. The control plane (the
      components that manage the cluster) does not poll nodes. It waits for their heartbeats, and allows a grace period before it
      treats a node as unreachable.
  - id: lost
    title: After 50 seconds
    live: components
    text: Wait 50 seconds, and watch the status of node02 with `kubectl get nodes`.
    skip: 50
    replayUntil: return
    eventually: [lost]
    checks:
      - kind: object
        resource: nodes
        name: node02
        conditions:
          - {that: 'object.status.conditions.exists(c, c.type == "Ready" && c.status != "True")', expect: lost}
    explanation: >-
      node02 is NotReady because it sent no heartbeat for 50 seconds. The control plane cannot determine whether the
      node has crashed or only lost its network connection, so it does not evict the node's Pods yet. Older
      courses teach 40 seconds, which was the default before v1.32.
  - id: forsaken
    title: After 5 minutes
    live: components
    text: >-
      The node might recover, so by default its Pods are not evicted for 5 minutes. Wait for that time to pass.
    skip: 300
    replayUntil: return
    eventually: [elsewhere]
    checks:
      - kind: object
        resource: pods
        namespace: default
        selector: app=hello
        conditions:
          - {that: 'objects.filter(p, nodeName(p) != "node02" && p.status.phase == "Running").size() >= 2', expect: elsewhere}
    explanation: >-
      The Pods on node02 were evicted, and two replacements are running on node01 (run `kubectl get pods -o wide`). The old Pods
      are still listed as Terminating. Only the kubelet on node02 can confirm that their containers have stopped, and it is down.
  - id: return
    title: Recover the node
    live: components
    text: Start the kubelet on node02 again.
    hints:
      - Use the command that stopped it, with `start` instead of `stop`.
    solution: ssh node02 sudo systemctl start kubelet
    repairs: true
    eventually: [back, cleaned]
    checks:
      - kind: host
        host: node02
        conditions:
          - {that: host.units.kubelet.active == "active", expect: awake}
      - kind: object
        resource: nodes
        name: node02
        conditions:
          - {that: 'hasCondition(object, "Ready")', expect: back}
      - kind: object
        resource: pods
        namespace: default
        selector: app=hello
        conditions:
          - {that: '!objects.exists(p, has(p.metadata.deletionTimestamp))', expect: cleaned}
    explanation: >-
      The kubelet stopped its old Pods, which were marked for deletion, and node02 is Ready. On that node, `systemctl
      status kubelet` shows that the kubelet is running. It is also enabled, which means that it starts at every boot.
      On a node where it is disabled, run `systemctl enable kubelet`.
  - id: service
    title: Expose the Pods with a Service
    live: components
    text: >-
      Every new Pod gets a new IP address, so clients cannot rely on Pod addresses. `kubectl expose` creates a Service,
      which provides one stable address for all hello Pods. `--port` sets the Service's port. By default, it forwards
      to the same port of the Pods.
    # Undoes the moved steps `elect` and `restore` for a user who stopped there. It changes nothing for other users.
    prepare:
      - >-
        ssh controlplane 'if [ -f /usr/local/bin/etcd-keys ] && [ -f /home/candidate/kube-scheduler.yaml ];
        then mv -n /home/candidate/kube-scheduler.yaml /etc/kubernetes/manifests/; fi'
      - >-
        ssh node01 'if [ -f /etc/kubernetes/scheduler.conf ];
        then rm -f /etc/kubernetes/scheduler.conf /etc/kubernetes/manifests/kube-scheduler.yaml; fi'
    solution: kubectl expose deployment hello --port=80
    remove: kubectl delete service hello
    checks:
      - kind: object
        resource: services
        namespace: default
        name: hello
        conditions:
          - {that: 'object.spec.ports.exists(p, p.port == 80)', expect: service}
    explanation: >-
      Run `kubectl get service hello` to see the address in the CLUSTER-IP column. This is a virtual IP address that
      does not belong to any Pod or node. Each connection to it is forwarded to one of the hello Pods, which are called
      the Service's endpoints.
  - id: tidy
    title: Clean up
    live: components
    text: Delete the Deployment and the Service. Both are named `hello`.
    hints:
      - Use `kubectl delete TYPE NAME`, once for `deployment` and once for `service`.
    solution: kubectl delete deployment,service hello
    also:
      separately: |-
        kubectl delete service hello
        kubectl delete deployment hello
    checks:
      - kind: object
        resource: deployments.apps
        namespace: default
        conditions:
          - {that: 'objects.all(d, d.metadata.name != "hello")', expect: undeployed}
      - kind: object
        resource: services
        namespace: default
        conditions:
          - {that: 'objects.all(s, s.metadata.name != "hello")', expect: unserved}
    explanation: >-
      Deleting the Deployment also deleted its Pods. This time, nothing replaced them, because you changed the desired
      state.
  - id: challenge
    title: 'Your turn: run an application'
    live: components
    text: >-
      Run 3 replicas of the image `httpd` as a Deployment named `welcome`, and give them one stable address with port
      80.
    challenge: true
    solution: |-
      kubectl create deployment welcome --image=httpd --replicas=3
      kubectl expose deployment welcome --port=80
    remove: kubectl delete deployment welcome
    also:
      container-port: |-
        kubectl create deploy welcome --replicas 3 --image httpd:2.4 --port 80
        kubectl expose deploy/welcome --name front
    wrong:
      no-service: |-
        kubectl create deployment welcome --image=httpd --replicas=3
      other-port: |-
        kubectl create deployment welcome --image=httpd --replicas=3
        kubectl expose deployment welcome --port=8080
    eventually: [running]
    checks:
      - kind: object
        resource: deployments.apps
        namespace: default
        name: welcome
        conditions:
          - {that: 'object.spec.replicas == 3 && object.spec.template.spec.containers.all(c, c.image.matches("(^|/)httpd(:|$)"))', expect: welcome}
      - kind: object
        resource: services
        namespace: default
        conditions:
          - {that: 'objects.exists(s, s.spec.?selector.?app.orValue("") == "welcome" && s.spec.ports.exists(p, p.port == 80 && string(p.targetPort) == "80"))', expect: exposed}
      - kind: object
        resource: deployments.apps
        namespace: default
        name: welcome
        conditions:
          - {that: 'replicas(object).ready == 3', expect: running}
    explanation: >-
      This is how Kubernetes works: you declare the desired state, and the components change the cluster to match it.
      You do not have to memorize flags. `kubectl create deployment --help` lists those that you just used, and others
      such as `--port`, which records the port of the container. The official page is "Learn Kubernetes Basics" on
      kubernetes.io.
expectations:
  two: Deployment hello with 2 replicas
  nginx: a container that uses the nginx image
  able: 2 hello Pods that can start. Check the events to find out why they cannot
  ready: 2 ready hello Pods (this takes a few seconds)
  younger: 2 new Pods that replace the old ones
  closed: node01 with the status SchedulingDisabled
  emptied: no Pods on node01, except DaemonSet and static Pods
  moved: 2 ready hello Pods on node02 (this takes a few seconds)
  opened: node01 without the status SchedulingDisabled
  silent: the kubelet on node02 is stopped
  lost: node02 with the status NotReady (this takes about 50 seconds)
  elsewhere: 2 hello Pods running on other nodes (this takes about 5 minutes)
  awake: the kubelet on node02 is running
  back: node02 with the status Ready (this takes a few seconds)
  cleaned: the old Pods are deleted (this takes a few seconds)
  service: Service hello with port 80
  undeployed: Deployment hello is deleted
  unserved: Service hello is deleted
  welcome: Deployment welcome with 3 replicas of httpd
  exposed: a Service for the welcome Pods with port 80
  running: 3 ready welcome Pods (this takes a few seconds)
