kind: tutorial
id: repair-network
order: 30
title: Repair DNS and the node network
summary: Break CoreDNS, kube-proxy and the CNI plugin, and tell their failures apart by the symptoms.
minutes: 15
kubernetes: current
profile: standard
skills: [node-networking, dns-failures, coredns]
drills: [dr-ss-port, dr-temp-pod-curl]
lab: incident/coredns-stopped
test: [incident/corefile-syntax, incident/kube-dns-selector, incident/cni-config-missing]
prepare:
  - kubectl create deployment shop --image=nginx
  - kubectl expose deployment shop --port=80 --cluster-ip=10.96.0.80
  - kubectl run client --image=busybox:1.37 -- sleep 864000
steps:
  - id: working
    title: Test a working Service
    live: connection
    text: >-
      This temporary cluster has a Service `shop` and a Pod `client`. Send a request with `wget`. `-qO-` prints only the
      response, and `-T` is a timeout.
    solution: kubectl exec client -- wget -qO- -T 2 shop
    output: ['Welcome to nginx']
    explanation: >-
      This request depended on three components. CoreDNS resolved the name to the Service's cluster IP. The rules of
      kube-proxy translated that to a Pod IP. The CNI plugin, Flannel, delivered the packets. To find a fault, test the
      name, then the cluster IP, and then the Pod IP.
    diagram: |
      name ──────> cluster IP ──────> Pod IP ───> Pod
          CoreDNS         kube-proxy         CNI
  - id: resolver
    title: Find the Pod's DNS server
    text: A container finds its DNS server in the file `/etc/resolv.conf`. Print that file in the Pod `client`.
    hints:
      - Use `kubectl exec` with the command `cat`.
    solution: kubectl exec client -- cat /etc/resolv.conf
    output: ['^nameserver 10\.96\.0\.10']
    explanation: >-
      `nameserver` is the cluster IP of the Service `kube-dns` in `kube-system`, which selects the Pods of the
      Deployment `coredns`. The `search` domains are appended to short names, so `shop` becomes
      `shop.default.svc.cluster.local`.
  - id: stop
    title: Stop CoreDNS
    text: Scale the Deployment `coredns` in `kube-system` to 0 replicas.
    hints:
      - Use `kubectl scale` with `-n` and `--replicas`.
    solution: kubectl scale deployment coredns -n kube-system --replicas=0
    skip: 30
    eventually: [gone]
    checks:
      - kind: object
        resource: deployments.apps
        namespace: kube-system
        name: coredns
        conditions:
          - {that: 'object.spec.replicas == 0', expect: zero}
      - kind: object
        resource: pods
        namespace: kube-system
        selector: k8s-app=kube-dns
        conditions:
          - {that: 'size(objects) == 0', expect: gone}
    explanation: >-
      The Service `kube-dns` now has no endpoints. kubectl and the nodes are not affected, because they do not use the
      cluster DNS.
  - id: name
    title: Test the name
    live: connection
    text: Send the request to `shop` from `client` again, and read the error.
    hints:
      - Run `wget -qO- -T 2 shop` with `kubectl exec`.
    solution: kubectl exec client -- wget -qO- -T 2 shop
    output: ['bad address|download timed out|no servers could be reached']
    explanation: >-
      `bad address` means that the name was not resolved, so wget never tried to connect. curl reports the same fault as
      `Could not resolve host`. `nslookup NAME` tests only the lookup.
  - id: address
    title: Test the cluster IP
    live: connection
    text: Look up the cluster IP of the Service `shop`, and send the request to that address.
    prediction:
      question: Will the request to the cluster IP work?
      choices:
        - {text: 'Yes, it works', output: 'Welcome to nginx'}
        - text: 'No, Services need CoreDNS'
          feedback: CoreDNS only resolves names, and forwards no traffic.
    hints:
      - >-
        `kubectl get service shop` shows the address. Use it instead of the name.
    solution: |-
      kubectl get service shop
      kubectl exec client -- wget -qO- -T 2 10.96.0.80
    output: ['Welcome to nginx']
    explanation: >-
      The address works and the name does not, so the fault is in DNS. Check the CoreDNS Pods, the endpoints of
      `kube-dns`, and any NetworkPolicy that blocks port 53.
  - id: crash
    title: CoreDNS does not start
    text: >-
      This tutorial scaled CoreDNS up again, but also changed its configuration. Find out why its Pods, which have the
      label `k8s-app=kube-dns`, fail.
    prepare:
      - >-
        ssh controlplane 'export KUBECONFIG=/etc/kubernetes/admin.conf; kubectl get configmap coredns -n kube-system -o
        yaml | sed "s|forward [.]|forwards .|" | kubectl replace -f -'
      - kubectl scale deployment coredns -n kube-system --replicas=2
    hints:
      - Use `kubectl logs` with `-n kube-system` and `-l`.
    solution: kubectl logs -n kube-system -l k8s-app=kube-dns
    output: ['Unknown directive']
    explanation: >-
      CoreDNS reads the Corefile, which is stored in the ConfigMap `coredns`. Each directive in it enables a plugin:
      `kubernetes` resolves the names of Services, `forward` sends other names to another DNS server, and `hosts`
      defines fixed names. `forwards` is a typo. The default Corefile also has `errors`, `health`, `ready`,
      `prometheus`, `cache`, `loop`, `reload` and `loadbalance`.
  - id: corefile
    title: Fix the Corefile
    text: Correct the directive in the ConfigMap `coredns`. Then wait until the CoreDNS Pods are ready.
    hints:
      - Use `kubectl edit configmap coredns -n kube-system`, and change `forwards` to `forward`.
    solution: kubectl edit configmap coredns -n kube-system
    edit: |2-
      -        forwards . /etc/resolv.conf {
      +        forward . /etc/resolv.conf {
    wrong:
      restart: kubectl rollout restart deployment coredns -n kube-system
    skip: 300
    eventually: [resolving]
    checks:
      - kind: object
        resource: configmaps
        namespace: kube-system
        name: coredns
        conditions:
          - {that: 'object.data.Corefile.matches("\\sforward\\s")', expect: forward}
      - kind: object
        resource: deployments.apps
        namespace: kube-system
        name: coredns
        conditions:
          - {that: 'replicas(object).ready >= 2', expect: resolving}
    explanation: >-
      Names resolve again. A crashing Pod reads the corrected file at its next restart, which can take up to five
      minutes. To avoid that wait, run `kubectl rollout restart deployment coredns -n kube-system`.
  - id: proxies
    title: Check kube-proxy
    text: >-
      The next fault is in kube-proxy, which a DaemonSet in `kube-system` runs on every node. List its Pods, which have
      the label `k8s-app=kube-proxy`.
    prepare:
      - >-
        ssh controlplane 'export KUBECONFIG=/etc/kubernetes/admin.conf; kubectl get configmap kube-proxy -n kube-system
        -o yaml | sed "s|/kubeconfig.conf|/kubeconfig.yaml|" | kubectl replace -f -'
      - kubectl delete pod -n kube-system -l k8s-app=kube-proxy --wait=false
    hints:
      - Use `kubectl get pods` with `-n` and `-l`. Repeat it if the Pods are still starting.
    solution: kubectl get pods -n kube-system -l k8s-app=kube-proxy
    output: ['^kube-proxy-\S+ +0/1 +(Error|CrashLoopBackOff)']
    explanation: >-
      kube-proxy fails on every node. However, a request to `shop` still works, because the rules that kube-proxy wrote
      remain in each node's kernel. This fault can go unnoticed until something changes.
  - id: stale
    title: Test a new Service
    live: connection
    text: Expose the Deployment `shop` again, on port 80, with `--name=cart`. Send a request to `cart` from `client`.
    prediction:
      question: What will happen to the request?
      choices:
        - text: 'It works, like shop'
          feedback: The rules for `shop` were written before kube-proxy failed.
        - text: The name is not found
          feedback: CoreDNS learns of new Services from the API server.
        - {text: It times out, output: 'timed out'}
    hints:
      - Use `kubectl expose`, and then `wget -qO- -T 2 cart` with `kubectl exec`.
    solution: |-
      kubectl expose deployment shop --port=80 --name=cart
      kubectl exec client -- wget -qO- -T 2 cart
    output: ['timed out|can''t connect']
    checks:
      - kind: object
        resource: services
        namespace: default
        name: cart
        conditions:
          - {that: 'true', expect: cart}
    explanation: >-
      The name was resolved, but the connection failed, because no node has rules for the new cluster IP. If a Service
      has endpoints and its Pod IPs respond, but its cluster IP does not, check kube-proxy.
  - id: reason
    title: Read kube-proxy's log
    text: Find out why kube-proxy exits.
    hints:
      - Use `kubectl logs` with `-n kube-system` and `-l k8s-app=kube-proxy`.
    solution: kubectl logs -n kube-system -l k8s-app=kube-proxy --tail=1
    output: ['kubeconfig\.yaml']
    explanation: >-
      kube-proxy cannot find `kubeconfig.yaml`. The files in that directory come from the ConfigMap `kube-proxy`, which
      has two keys: `kubeconfig.conf`, and the settings in `config.conf`. The settings include the path of the
      kubeconfig, and the `mode`: `iptables` (the default if empty) or its successor, `nftables`.
  - id: proxy
    title: Fix kube-proxy
    text: Correct the path in the ConfigMap `kube-proxy`, and get kube-proxy running on all nodes.
    hints:
      - >-
        With `kubectl edit`, change `kubeconfig.yaml` to `kubeconfig.conf`. Then restart the DaemonSet with `kubectl
        rollout restart`.
    solution: |-
      kubectl edit configmap kube-proxy -n kube-system
      kubectl rollout restart daemonset kube-proxy -n kube-system
    edit: |2-
      -      kubeconfig: /var/lib/kube-proxy/kubeconfig.yaml
      +      kubeconfig: /var/lib/kube-proxy/kubeconfig.conf
    skip: 300
    eventually: [proxying]
    checks:
      - kind: object
        resource: configmaps
        namespace: kube-system
        name: kube-proxy
        conditions:
          - {that: 'object.data["config.conf"].contains("/kubeconfig.conf")', expect: path}
      - kind: object
        resource: daemonsets.apps
        namespace: kube-system
        name: kube-proxy
        conditions:
          - that: rolloutComplete(object, 3)
            expect: proxying
    explanation: >-
      kube-proxy read all Services when it started, and added the missing rules. A request to `cart` now succeeds.
  - id: cni
    title: Remove the CNI configuration
    text: >-
      The container runtime finds the CNI plugin through a file in `/etc/cni/net.d`. Delete that file on node01, and
      watch the node's status.
    host: any
    solution: ssh node01 sudo rm /etc/cni/net.d/10-flannel.conflist
    skip: 30
    eventually: [unready]
    checks:
      - kind: host
        host: node01
        conditions:
          - {that: '!("/etc/cni/net.d/10-flannel.conflist" in host.files)', expect: removed}
      - kind: object
        resource: nodes
        name: node01
        conditions:
          - {that: '!hasCondition(object, "Ready")', expect: unready}
    explanation: >-
      node01 is `NotReady`, although its kubelet is running. `kubectl describe node node01` reports
      `NetworkPluginNotReady`. Running Pods keep their addresses, but new Pods cannot get one on this node.
  - id: flannel
    title: Restore the CNI configuration
    text: >-
      An init container of Flannel's Pod, in the namespace `kube-flannel`, writes that file when the Pod starts. Use
      this to make node01 `Ready` again. `--field-selector spec.nodeName=NODE` selects the Pods on one node.
    hints:
      - >-
        Delete Flannel's Pod on node01, with `kubectl delete pod -n kube-flannel` and the field selector.
    solution: kubectl delete pod -n kube-flannel --field-selector spec.nodeName=node01
    also:
      label: kubectl delete pod -n kube-flannel -l app=flannel
      rollout: kubectl rollout restart daemonset kube-flannel-ds -n kube-flannel
    wrong:
      kubelet: ssh node01 sudo systemctl restart kubelet
    skip: 60
    checks:
      - kind: object
        resource: nodes
        name: node01
        conditions:
          - {that: 'hasCondition(object, "Ready")', expect: ready}
    explanation: >-
      The DaemonSet recreated the Pod, which restored the file. When a node's network is not ready, first check that the
      CNI plugin has a running Pod on that node.
  - id: challenge
    title: 'Your turn: find the fault'
    text: The Pod `client` can no longer reach `shop`. Find out which part of the path fails, and fix the cause.
    prepare:
      - kubectl patch service kube-dns -n kube-system -p '{"spec":{"selector":{"k8s-app":"coredns"}}}'
    challenge: true
    solution: |-
      kubectl exec client -- wget -qO- -T 2 shop
      kubectl describe service kube-dns -n kube-system
      kubectl set selector service kube-dns -n kube-system k8s-app=kube-dns
    also:
      patch: kubectl patch service kube-dns -n kube-system -p '{"spec":{"selector":{"k8s-app":"kube-dns"}}}'
    wrong:
      restart: kubectl rollout restart deployment coredns -n kube-system
      other-pods: kubectl patch service kube-dns -n kube-system -p '{"spec":{"selector":{"k8s-app":"kube-proxy"}}}'
    checks:
      - kind: object
        resource: services
        namespace: kube-system
        name: kube-dns
        with: {dns: {resource: pods, namespace: kube-system}}
        conditions:
          - that: >-
              size(object.spec.?selector.orValue({})) > 0 && dns.exists(p, p.metadata.name.startsWith("coredns-") &&
              p.status.phase == "Running" && object.spec.selector.all(k, p.metadata.labels[?k].orValue("") ==
              object.spec.selector[k]))
            expect: reachable
    explanation: >-
      CoreDNS was running, but the selector of the Service `kube-dns` did not match its Pods. Testing the name, the
      cluster IP and the Pod IP shows which component to inspect. This is the last tutorial. Continue with the labs, and
      then take a mock exam. The official page is "Debugging DNS Resolution" on kubernetes.io.
expectations:
  zero: Deployment coredns with 0 replicas
  gone: the CoreDNS Pods are gone (this takes a few seconds)
  forward: the directive forward in the Corefile
  resolving: >-
    2 ready CoreDNS Pods (without a restart, this takes up to 5 minutes)
  cart: a Service named cart
  path: the path of kubeconfig.conf in config.conf
  proxying: >-
    3 ready kube-proxy Pods (without a restart, this takes up to 5 minutes)
  removed: the CNI configuration is deleted from node01
  unready: node01 is NotReady (this takes a few seconds)
  ready: node01 is Ready
  reachable: client can reach shop by its name
