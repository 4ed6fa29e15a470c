kind: tutorial
id: control-plane
order: 24
title: How the control plane works
summary: Look inside etcd, cause an update conflict, stop components one at a time, and read the rules of kube-proxy.
minutes: 15
kubernetes: current
profile: standard
skills: [scheduler-controllers, etcd, static-pods]
drills: [dr-ps-flag, dr-crictl-sandbox]
lab: ts-scheduler-image
test: [incident/scheduler-kubeconfig, incident/controller-manager-missing]
prepare:
  - kubectl create deployment hello --image=nginx --replicas=2
steps:
  - id: components
    title: Find the components
    text: >-
      This tutorial has a temporary cluster, so you can break it safely. It runs a Deployment named `hello`. First, list
      the Pods of the control plane, which are in the namespace `kube-system`.
    hints:
      - Use `kubectl get pods` with `-n`.
    solution: kubectl get pods -n kube-system
    output: ['etcd-controlplane ', 'kube-scheduler-controlplane ']
    explanation: >-
      The four Pods whose names end in `controlplane` are static Pods. Only the API server connects to etcd, the
      cluster's database. The other components never call each other: each one watches the API server for changes.
    diagram: |
      controller manager ──┐
      scheduler ───────────┼─> API server ──> etcd
      kubelet, kube-proxy ─┘
  - id: keys
    title: Look inside etcd
    text: >-
      The cluster stores all objects in etcd, a key-value database. This tutorial provides `etcd-keys`, a script that
      lists the keys with a prefix.
    # The etcd-keys script hides the TLS flags of etcdctl, which this step does not teach.
    prepare:
      - >-
        ssh controlplane "printf '%s\n' '#!/bin/sh' 'cd /etc/kubernetes/pki/etcd' 'exec etcdctl --cacert ca.crt --cert server.crt --key server.key get $1 --prefix --keys-only' > /usr/local/bin/etcd-keys; chmod 755 /usr/local/bin/etcd-keys"
    solution: ssh controlplane sudo etcd-keys /registry/deployments
    output: ['^/registry/deployments/default/hello$']
    explanation: >-
      Each object has a key that looks like a file path and consists of the resource type, the namespace (here,
      default), and the object's name. The Deployment is stored at `/registry/deployments/default/hello`. etcd holds the
      entire cluster state, so you back up a cluster by backing up etcd.
  - id: podkeys
    title: Find the Pods in etcd
    text: List the keys of the Pods in the namespace `default`.
    hints:
      - The prefix has the form `/registry/TYPE/NAMESPACE`.
    solution: ssh controlplane sudo etcd-keys /registry/pods/default
    output: ['^/registry/pods/default/hello-']
    explanation: >-
      Each Pod has a key of its own. If etcd stops, the API server can neither read nor write objects, but the
      containers on the nodes keep running.
  - id: copy
    title: Two users edit the same object
    text: >-
      Two users are about to change the same object. As the first user, save the Deployment `hello` as YAML to the file
      `mine.yaml`.
    hints:
      - Use `kubectl get` with `-o yaml`, and redirect the output with `>`.
    solution: kubectl get deployment hello -o yaml > mine.yaml
    checks:
      - kind: file
        path: mine.yaml
        as: yaml
        conditions:
          - {that: 'value.kind == "Deployment" && value.metadata.name == "hello" && has(value.metadata.resourceVersion)', expect: copied}
    explanation: >-
      The file contains a resourceVersion field (run `grep resourceVersion mine.yaml`). Its value changes every time the
      Deployment is updated, so it identifies the version that you saved.
  - id: overtake
    title: The second user updates it first
    text: As the second user, scale the Deployment to 3 replicas.
    hints:
      - Use `kubectl scale` with `--replicas`.
    solution: kubectl scale deployment hello --replicas=3
    checks:
      - kind: object
        resource: deployments.apps
        namespace: default
        name: hello
        conditions:
          - {that: object.spec.replicas == 3, expect: three}
    explanation: >-
      The Deployment now has 3 replicas and a new resourceVersion. Your file still has 2 replicas and the old resourceVersion.
  - id: refused
    title: Write an outdated copy
    text: As the first user again, overwrite the Deployment with your file.
    prediction:
      question: How many replicas will the Deployment have?
      verify: kubectl get deployment hello
      choices:
        - text: 'Two, as in your file'
          feedback: The last write wins only if it is based on the current version.
        - {text: Still three, output: '^hello +3/3'}
    solution: kubectl replace -f mine.yaml
    output: ['the object has been modified']
    explanation: >-
      The API server rejected the update: "the object has been modified". Otherwise, your file would have silently removed the
      third replica. Kubernetes does not lock objects. A client with an outdated resourceVersion gets a conflict error, reads the
      object again, and retries. This is called optimistic concurrency, and most components rely on it.
  - id: elect
    title: Leader election
    live: components
    text: >-
      A standby scheduler now runs on node01. Only the leader, which holds a Lease object, is active. Stop the first
      scheduler by moving its manifest away.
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
    explanation: >-
      The second scheduler is now the leader. A Lease is a lock that expires. Run `kubectl get lease -n kube-system
      kube-scheduler` and check the HOLDER column. The leader must renew the Lease every few seconds. If the Lease
      expires, a standby acquires it.
  - id: restore
    title: Restore the first scheduler
    live: components
    text: >-
      Move the first scheduler's manifest back. Then delete that of the standby.
    solution: |-
      ssh controlplane sudo mv kube-scheduler.yaml /etc/kubernetes/manifests/
      ssh node01 sudo rm /etc/kubernetes/manifests/kube-scheduler.yaml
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
    explanation: >-
      The scheduler on controlplane is the leader again. With three control plane nodes, the same failover happens
      whenever the leader's node restarts. Without any working scheduler, new Pods stay `Pending` and have no events. In
      that case, read `kubectl logs -n kube-system kube-scheduler-controlplane`, and correct the flag in its manifest.
  - id: controllers
    title: Stop the controllers
    live: components
    text: >-
      The built-in controllers all run in one static Pod, the controller manager. Stop it in the same way as the
      scheduler. Keep its manifest, `kube-controller-manager.yaml`, because you need it again.
    host: any
    hints:
      - On controlplane, move the file out of `/etc/kubernetes/manifests`.
    solution: ssh controlplane sudo mv /etc/kubernetes/manifests/kube-controller-manager.yaml .
    eventually: [stopped]
    checks:
      - kind: host
        host: controlplane
        conditions:
          - {that: '!("/etc/kubernetes/manifests/kube-controller-manager.yaml" in host.files)', expect: removed}
      - kind: object
        resource: pods
        namespace: kube-system
        selector: component=kube-controller-manager
        conditions:
          - {that: 'size(objects) == 0', expect: stopped}
    explanation: >-
      The kubelet stopped the Pod. `ssh controlplane sudo crictl pods` lists the Pods that remain on the node. kubectl
      still works, and the application still runs, so nothing looks wrong yet.
  - id: unattended
    title: A cluster without controllers
    live: components
    text: Delete all Pods with the label `app=hello`.
    prediction:
      question: Will the Pods be replaced?
      verify: kubectl get pods -l app=hello
      choices:
        - text: 'Yes, as before'
          feedback: The API server stores the desired state, but creates no Pods.
        - text: 'Yes, but they stay Pending'
          feedback: That is the symptom of a stopped scheduler.
        - {text: 'No', output: '^No resources found'}
    hints:
      - Use `kubectl delete pod` with `-l`.
    solution: kubectl delete pod -l app=hello
    checks:
      - kind: object
        resource: pods
        namespace: default
        selector: app=hello
        conditions:
          - {that: 'size(objects) == 0', expect: none}
    explanation: >-
      No controller has replaced the Pods. `kubectl get deployment hello` even reports `3/3`, because a controller also
      writes that status. When objects are stored but have no effect, check the controller manager.
  - id: resume
    title: Start the controllers
    live: components
    text: Start the controller manager again.
    host: any
    hints:
      - Move its manifest back to `/etc/kubernetes/manifests`.
    solution: ssh controlplane sudo mv kube-controller-manager.yaml /etc/kubernetes/manifests/
    skip: 30
    eventually: [recreated]
    checks:
      - kind: host
        host: controlplane
        conditions:
          - {that: '"/etc/kubernetes/manifests/kube-controller-manager.yaml" in host.files', expect: returned}
      - kind: object
        resource: pods
        namespace: default
        selector: app=hello
        conditions:
          - {that: 'objects.filter(p, p.status.phase == "Running").size() == 3', expect: recreated}
    explanation: >-
      The Pods are back. The controller was not running when they were deleted, but it does not depend on seeing each
      change. It compares the desired state with the current state, and corrects any difference. If a component has no
      Pod at all, look for its manifest with `sudo find /etc/kubernetes -name '*.yaml'`.
  - id: service
    title: Expose the Pods with a Service
    text: Next, follow the traffic of a Service. Expose the Deployment `hello` on port 80.
    hints:
      - Use `kubectl expose` with `--port`.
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
      Run `kubectl get service hello` to see the address in the CLUSTER-IP column. This is a virtual IP address that does not
      belong to any Pod or node. The next step shows how requests to it reach a Pod.
  - id: rules
    title: Inspect the Service's iptables rules
    text: >-
      kube-proxy runs on every node. For each Service, it adds packet forwarding (iptables) rules to the node's kernel. List the
      rules for hello on node01.
    solution: ssh node01 sudo iptables-save | grep 'hello ->'
    output: ['KUBE-SVC-.*hello ->']
    explanation: >-
      There is one rule for each Pod, with the Pod's address after the arrow. The first rule matches a third of the connections
      (probability 0.33), the second matches half of the rest, and the last matches all that remain. The traffic does not pass
      through a proxy process: the kernel forwards it directly to a Pod. Every node has the same rules.
  - id: challenge
    title: 'Your turn: cause a symptom'
    live: components
    text: >-
      Stop one component, so that new Pods are created but stay `Pending` without any events. When it has stopped, prove
      it by adding replicas to `hello`.
    host: any
    challenge: true
    solution: |-
      ssh controlplane sudo mv /etc/kubernetes/manifests/kube-scheduler.yaml .
      kubectl scale deployment hello --replicas=4
    also:
      broken-image: |-
        ssh controlplane sudo sed -i 's/kube-scheduler:v/kube-scheduler:x/' /etc/kubernetes/manifests/kube-scheduler.yaml
        kubectl scale deployment hello --replicas=5
    wrong:
      controllers: |-
        ssh controlplane sudo mv /etc/kubernetes/manifests/kube-controller-manager.yaml .
        kubectl scale deployment hello --replicas=4
      cordon: |-
        kubectl cordon node01 node02
        kubectl scale deployment hello --replicas=4
    checks:
      - kind: object
        resource: pods
        namespace: default
        selector: app=hello
        conditions:
          - {that: 'objects.exists(p, !has(p.spec.nodeName) && size(conditions(p)) == 0 && p.spec.schedulerName == "default-scheduler")', expect: unscheduled}
    explanation: >-
      Each component fails with its own symptom. `Pending` Pods without events point to the scheduler, missing Pods to
      the controller manager, and a refused connection to the API server. Finishing the tutorial deletes this cluster
      and restores your sandbox. The official page is "Kubernetes Components" on kubernetes.io.
expectations:
  copied: the Deployment manifest in the file `mine.yaml`
  three: Deployment hello with 3 replicas
  away: the first scheduler's manifest is moved out of /etc/kubernetes/manifests
  restored: the first scheduler's manifest is back in /etc/kubernetes/manifests
  alone: the second scheduler's manifest is deleted from node01
  service: Service hello with port 80
  second: the second scheduler holds the Lease (this takes about 15 seconds)
  first: the first scheduler holds the Lease (this takes about 15 seconds)
  removed: the controller manager's manifest is moved out of /etc/kubernetes/manifests
  stopped: the controller manager has stopped (this takes a few seconds)
  none: no Pods with the label app=hello
  returned: the controller manager's manifest is back in /etc/kubernetes/manifests
  recreated: 3 running hello Pods (this takes up to 30 seconds)
  unscheduled: a new hello Pod that is Pending and has no events
