kind: tutorial
id: first
order: 1
title: How Kubernetes works
summary: Create a Deployment, fail a node, and see how the components restore the desired state.
minutes: 10
kubernetes: current
skills: [deployments, node-maintenance]
drills: [dr-create-deploy, dr-scale, dr-cordon-drain, dr-uncordon, dr-expose-clusterip]
lab: ts-pending-maintenance-leftovers
steps:
  - id: ask
    title: Create a Deployment
    text: >-
      Kubernetes runs containers on a group of machines called nodes. You do not start containers yourself. Instead, you declare
      the desired state. Create a Deployment named hello with 2 replicas (copies) of the nginx web server.
    explanation: >-
      Your command only stored the desired state, as a Deployment object. Kubernetes components did the rest. Controllers created
      2 Pods (a Pod is one running replica), the scheduler assigned each Pod to a node, and the kubelet on that node started it.
      These components never call each other. Each one watches the API server for changes. Press Ctrl-G v to see each component's
      actions, or Ctrl-G d to see the nodes and their Pods.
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
              objects.all(p, !p.status.?conditions.orValue([]).exists(c, c.type == "PodScheduled" && c.status == "False") &&
              !p.status.?containerStatuses.orValue([]).exists(s, s.state.?waiting.?reason.orValue("").matches("^Err|BackOff$")))
            expect: able
      - kind: object
        resource: deployments.apps
        namespace: default
        name: hello
        conditions:
          - {that: object.status.?readyReplicas.orValue(0) == 2, expect: ready}
  - id: replace
    title: Deleted Pods are replaced
    text: >-
      Delete both Pods and see what happens. The selector `-l app=hello` matches all Pods that have the label app=hello. The
      Deployment adds this label to its Pods.
    explanation: >-
      Both Pods were deleted and immediately replaced. Run `kubectl get pods` to see two new Pods that are only seconds old. The
      desired state is still 2 replicas. A controller continuously compares the desired state with the current state, and creates
      any missing Pods.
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
  - id: cordon
    title: Cordon a node
    text: >-
      node01 needs maintenance. First, prevent new Pods from being scheduled on it. This is called cordoning the node.
    explanation: >-
      node01 now has the status SchedulingDisabled (run `kubectl get nodes`, or press Ctrl-G d). Its existing Pods keep running. The
      scheduler, which selects a node for each new Pod, skips node01 from now on.
    solution: kubectl cordon node01
    checks:
      - kind: object
        resource: nodes
        name: node01
        conditions:
          - {that: object.?spec.?unschedulable.orValue(false), expect: closed}
  - id: drain
    title: Drain the node
    text: >-
      Next, evict the Pods that are running on node01. This is called draining the node. The two flags skip DaemonSet Pods, which
      run on every node, and allow temporary (emptyDir) data to be deleted.
    explanation: >-
      node01 no longer runs any hello Pods. Pods never move between nodes. Each evicted Pod was deleted, a controller created a
      replacement, and the scheduler assigned it to node02. You could now shut down node01 without affecting the application.
    solution: kubectl drain node01 --ignore-daemonsets --delete-emptydir-data
    eventually: [moved]
    instead: *why
    checks:
      - *hello
      - kind: object
        resource: pods
        conditions:
          - that: >-
              objects.all(p, p.?spec.?nodeName.orValue("") != "node01" || p.?metadata.?ownerReferences.orValue([]).exists(o, o.kind == "DaemonSet" || o.kind == "Node"))
            expect: emptied
      - kind: object
        resource: nodes
        name: node01
        conditions:
          - {that: object.?spec.?unschedulable.orValue(false), expect: closed}
      - *able
      - kind: object
        resource: pods
        namespace: default
        selector: app=hello
        conditions:
          - that: >-
              objects.filter(p, p.?spec.?nodeName.orValue("") == "node02" && p.status.?conditions.orValue([]).exists(c, c.type == "Ready" && c.status == "True")).size() == 2
            expect: moved
  - id: uncordon
    title: Uncordon the node
    text: The maintenance is complete. Allow new Pods to be scheduled on node01 again.
    explanation: >-
      The Pods do not move back, because the 2 desired replicas are already running. Only new Pods can be scheduled on node01.
      Both replicas are now on node02, and in the next step, node02 fails.
    solution: kubectl uncordon node01
    checks:
      - kind: object
        resource: nodes
        name: node01
        conditions:
          - {that: '!object.?spec.?unschedulable.orValue(false)', expect: opened}
  - id: silence
    title: Simulate a node failure
    text: >-
      The kubelet is an agent that runs on every node. It starts the node's Pods and sends a heartbeat every 10 seconds. Stop the
      kubelet on node02. To the rest of the cluster, this looks like a node failure.
    explanation: >-
      Nothing has changed yet. For the first 40 seconds, `kubectl get nodes` still reports node02 as Ready. The control plane (the
      components that manage the cluster) does not poll nodes. It waits for their heartbeats, and allows a grace period before it
      treats a node as unreachable.
    solution: ssh node02 sudo systemctl stop kubelet
    checks:
      - kind: host
        host: node02
        conditions:
          - {that: host.units.kubelet.active != "active", expect: silent}
  - id: lost
    title: After 40 seconds
    text: Wait 40 seconds, and watch the status of node02 (run `kubectl get nodes`, or press Ctrl-G d).
    explanation: >-
      node02 is NotReady because it sent no heartbeat for 40 seconds (newer Kubernetes versions wait 50). The control plane cannot
      determine whether the node has crashed or only lost its network connection, so it does not evict the node's Pods yet.
    skip: 40
    eventually: [lost]
    checks:
      - kind: object
        resource: nodes
        name: node02
        conditions:
          - {that: 'object.status.conditions.exists(c, c.type == "Ready" && c.status != "True")', expect: lost}
  - id: forsaken
    title: After 5 minutes
    text: >-
      The node might recover, so by default its Pods are not evicted for 5 minutes. Wait for that time to pass.
    explanation: >-
      The Pods on node02 were evicted, and two replacements are running on node01 (run `kubectl get pods -o wide`). The old Pods
      are still listed as Terminating. Only the kubelet on node02 can confirm that their containers have stopped, and it is down.
    skip: 300
    eventually: [elsewhere]
    checks:
      - kind: object
        resource: pods
        namespace: default
        selector: app=hello
        conditions:
          - {that: 'objects.filter(p, p.?spec.?nodeName.orValue("") != "node02" && p.status.phase == "Running").size() >= 2', expect: elsewhere}
  - id: return
    title: Recover the node
    text: Start the kubelet on node02 again.
    explanation: >-
      The kubelet saw that its old Pods were marked for deletion, stopped their containers, and reported this to the API server.
      The Pods are no longer listed, and node02 is Ready. No manual cleanup was needed.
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
          - {that: 'object.status.conditions.exists(c, c.type == "Ready" && c.status == "True")', expect: back}
      - kind: object
        resource: pods
        namespace: default
        selector: app=hello
        conditions:
          - {that: '!objects.exists(p, has(p.metadata.deletionTimestamp))', expect: cleaned}
  - id: keys
    title: Look inside etcd
    text: >-
      The cluster stores all objects in etcd, a key-value database on the node controlplane. List some of its keys with
      `etcd-keys`, a script provided by this tutorial. `| tee keys` also saves the output to the file `keys`.
    explanation: >-
      Each object has a key that looks like a file path and consists of the resource type, the namespace (here, default), and the
      object's name. Your Deployment is stored at `/registry/deployments/default/hello`. etcd holds the entire cluster state, so
      you back up a cluster by backing up etcd.
    # The etcd-keys script hides the TLS flags of etcdctl, which this step does not teach.
    prepare:
      - >-
        ssh controlplane "printf '%s\n' '#!/bin/sh' 'cd /etc/kubernetes/pki/etcd' 'exec etcdctl --cacert ca.crt --cert server.crt --key server.key get $1 --prefix --keys-only' > /usr/local/bin/etcd-keys; chmod 755 /usr/local/bin/etcd-keys"
      - ssh base rm -f /home/candidate/keys
    solution: ssh controlplane sudo etcd-keys /registry/deployments | tee keys
    checks:
      - kind: file
        path: keys
        as: lines
        conditions:
          - {that: '"/registry/deployments/default/hello" in value', expect: keys}
  - id: copy
    title: Two users edit the same object
    text: >-
      Next, see how Kubernetes handles two users changing the same object at the same time. As the first user, save the
      Deployment to a file so that you can edit it.
    explanation: >-
      The file contains a resourceVersion field (run `grep resourceVersion mine.yaml`). Its value changes every time the
      Deployment is updated, so it identifies the version that you saved.
    prepare:
      - ssh base rm -f /home/candidate/mine.yaml
    solution: kubectl get deployment hello -o yaml > mine.yaml
    checks:
      - kind: file
        path: mine.yaml
        as: yaml
        conditions:
          - {that: 'value.kind == "Deployment" && value.metadata.name == "hello" && has(value.metadata.resourceVersion)', expect: copied}
  - id: overtake
    title: The second user updates it first
    text: As the second user, scale the Deployment to 3 replicas.
    explanation: >-
      The Deployment now has 3 replicas and a new resourceVersion. Your file still has 2 replicas and the old resourceVersion.
    solution: kubectl scale deployment hello --replicas=3
    checks:
      - kind: object
        resource: deployments.apps
        namespace: default
        name: hello
        conditions:
          - {that: object.spec.replicas == 3, expect: three}
  - id: refused
    title: Cause an update conflict
    text: >-
      As the first user again, replace the Deployment with the contents of your file. `2>&1 | tee answer` also saves the response
      to the file `answer`.
    explanation: >-
      The API server rejected the update: "the object has been modified". Otherwise, your file would have silently removed the
      third replica. Kubernetes does not lock objects. A client with an outdated resourceVersion gets a conflict error, reads the
      object again, and retries. This is called optimistic concurrency, and most components rely on it.
    prepare:
      - ssh base rm -f /home/candidate/answer
    solution: kubectl replace -f mine.yaml 2>&1 | tee answer
    checks:
      - kind: file
        path: answer
        as: text
        conditions:
          - {that: 'value.contains("the object has been modified")', expect: refused}
  - id: elect
    title: Leader election
    text: >-
      The tutorial has started a standby scheduler on node01. Only one scheduler is active: the leader, which holds a Lease object.
      Stop the first scheduler by moving its manifest (the file that defines its Pod).
    explanation: >-
      The second scheduler is now the leader. Run `kubectl get lease -n kube-system kube-scheduler` and check the HOLDER column.
      The leader must renew the Lease every few seconds. If the Lease expires, a standby acquires it.
    prepare:
      - >-
        ssh base 'su - candidate -c "ssh controlplane sudo tar c /etc/kubernetes/scheduler.conf /etc/kubernetes/manifests/kube-scheduler.yaml | ssh node01 sudo tar x -C /"; true'
    solution: ssh controlplane sudo mv /etc/kubernetes/manifests/kube-scheduler.yaml .
    skip: 15
    eventually: [second]
    checks:
      - kind: host
        host: controlplane
        conditions:
          - {that: '!("/etc/kubernetes/manifests/kube-scheduler.yaml" in host.files)', expect: away}
      - kind: object
        resource: leases.coordination.k8s.io
        namespace: kube-system
        name: kube-scheduler
        conditions:
          - {that: 'object.spec.?holderIdentity.orValue("").startsWith("node01_")', expect: second}
  - id: restore
    title: Restore the first scheduler
    text: >-
      Move the first scheduler's manifest back. The second scheduler remains the leader for as long as it renews the Lease. Then
      stop the second scheduler by deleting its manifest.
    explanation: >-
      The scheduler on controlplane is the leader again. In a highly available cluster with three control plane nodes, the same
      failover happens whenever the leader's node restarts.
    solution: |-
      ssh controlplane sudo mv kube-scheduler.yaml /etc/kubernetes/manifests/
      ssh node01 sudo rm /etc/kubernetes/manifests/kube-scheduler.yaml
    repairs: true
    skip: 15
    eventually: [first]
    checks:
      - kind: host
        host: controlplane
        conditions:
          - {that: '"/etc/kubernetes/manifests/kube-scheduler.yaml" in host.files', expect: restored}
      - kind: host
        host: node01
        conditions:
          - {that: '!("/etc/kubernetes/manifests/kube-scheduler.yaml" in host.files)', expect: alone}
      - kind: object
        resource: leases.coordination.k8s.io
        namespace: kube-system
        name: kube-scheduler
        conditions:
          - {that: 'object.spec.?holderIdentity.orValue("").startsWith("controlplane_")', expect: first}
  - id: service
    title: Expose the Pods with a Service
    text: >-
      Every new Pod gets a new IP address, so clients cannot rely on Pod addresses. Create a Service, which provides one stable
      address for all hello Pods.
    explanation: >-
      Run `kubectl get service hello` to see the address in the CLUSTER-IP column. This is a virtual IP address that does not
      belong to any Pod or node. The next step shows how requests to it reach a Pod.
    solution: kubectl expose deployment hello --port=80
    remove: kubectl delete service hello
    checks:
      - kind: object
        resource: services
        namespace: default
        name: hello
        conditions:
          - {that: 'object.spec.ports.exists(p, p.port == 80)', expect: service}
  - id: rules
    title: Inspect the Service's iptables rules
    text: >-
      kube-proxy runs on every node. For each Service, it adds packet forwarding (iptables) rules to the node's kernel. List the
      rules for hello on node01.
    explanation: >-
      There is one rule for each Pod, with the Pod's address after the arrow. The first rule matches a third of the connections
      (probability 0.33), the second matches half of the rest, and the last matches all that remain. The traffic does not pass
      through a proxy process: the kernel forwards it directly to a Pod. Every node has the same rules.
    prepare:
      - ssh base rm -f /home/candidate/rules
    solution: ssh node01 sudo iptables-save | grep 'hello ->' | tee rules
    checks:
      - kind: file
        path: rules
        as: text
        conditions:
          - {that: 'value.contains("KUBE-SVC-") && value.contains("hello ->")', expect: rules}
  - id: tidy
    title: Clean up
    text: Delete the Deployment and the Service.
    explanation: >-
      Deleting the Deployment also deletes its Pods, and deleting the Service removes its rules. This is how Kubernetes works: you
      declare the desired state, and the components change the cluster to match it. Press Ctrl-G n to finish the tutorial.
    solution: kubectl delete deployment,service hello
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
  lost: node02 with the status NotReady (this takes about 40 seconds)
  elsewhere: 2 hello Pods running on other nodes (this takes about 5 minutes)
  awake: the kubelet on node02 is running
  back: node02 with the status Ready (this takes a few seconds)
  cleaned: the old Pods are deleted (this takes a few seconds)
  keys: the etcd key of the Deployment in the file `keys`
  copied: the Deployment manifest in the file `mine.yaml`
  three: Deployment hello with 3 replicas
  refused: the conflict error in the file `answer`
  away: the first scheduler's manifest is moved out of /etc/kubernetes/manifests
  second: the second scheduler holds the Lease (press Ctrl-G s to skip the wait)
  restored: the first scheduler's manifest is back in /etc/kubernetes/manifests
  alone: the second scheduler's manifest is deleted from node01
  first: the first scheduler holds the Lease (press Ctrl-G s to skip the wait)
  service: Service hello with port 80
  rules: the iptables rules for Service hello in the file `rules`
  undeployed: Deployment hello is deleted
  unserved: Service hello is deleted
