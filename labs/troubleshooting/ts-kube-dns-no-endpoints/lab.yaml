# yaml-language-server: $schema=../../lab.schema.json
id: ts-kube-dns-no-endpoints
title: DNS fails although CoreDNS is running
domain: troubleshooting
competency: Troubleshoot services and networking
skills: [dns-failures, service-failures]
pages: [coredns, service-faults]
docs:
  - {title: Debugging DNS Resolution, url: https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/}
  - {title: Debug Services, url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/}
difficulty: 2
minutes: 6
kubernetes: current
namespace: kube-system
values:
  ns: [kiln, pottery, glaze]
  label: [core-dns, kubedns, coredns]
task: |
  **Context**

  Since a cleanup in namespace `kube-system` yesterday, no Pod can resolve any name. CoreDNS is running and logs no
  errors. You can test with `nslookup` in the Pod `client` in namespace `__NS__`.

  **Task**

  1. Fix DNS resolution for all namespaces. Ensure that existing Pods can resolve names without being restarted.
  2. Ensure that CoreDNS has 2 replicas and that both receive queries.

  Do not change the cluster IP or ports of the DNS Service. Do not change the labels or the Pod template of CoreDNS.
passages:
  1: coredns#troubleshooting
symptoms:
  - {passage: coredns#overview, tutorial: repair-network}
hints:
  - items: [1]
    text: '`kubectl exec -n __NS__ client -- cat /etc/resolv.conf` shows the DNS server that Pods use. Which Service has that address?'
  - items: [1]
    text: Check the endpoints in `kubectl describe service kube-dns -n kube-system`. Compare the selector with the labels of the CoreDNS Pods.
  - items: [1, 2]
    text: Fix the Service's selector with `kubectl set selector` or `kubectl edit`, and scale the Deployment with `kubectl scale`.
prepare:
  - kubectl apply -f client.yaml
  - settle
  - 'kubectl patch service kube-dns -n kube-system -p ''{"spec":{"selector":{"k8s-app":"__LABEL__"}}}'''
  - kubectl scale deployment coredns -n kube-system --replicas=1
checks:
  - id: lookups
    kind: dns
    title: Existing and new Pods can resolve names
    why: Applications find each other by name, so a DNS outage affects nearly every workload.
    weight: 45
    items: [1]
    skills: [dns-failures]
    with:
      kubernetes: {resource: services, namespace: default, name: kubernetes}
    lookups:
      - {from: {namespace: __NS__, pod: client}, name: kubernetes.default, addresses: '[kubernetes.spec.clusterIP]'}
      - {from: {namespace: __NS__, pod: client}, name: shop}
      - {from: {namespace: default}, name: kubernetes, addresses: '[kubernetes.spec.clusterIP]'}
    within: 60
  - id: two
    kind: converge
    title: Two CoreDNS replicas receive queries
    why: With a single CoreDNS Pod, one crash or node drain interrupts DNS for the whole cluster.
    weight: 35
    items: [2]
    after: [1]
    skills: [service-failures]
    resource: endpointslices.discovery.k8s.io
    namespace: kube-system
    selector: kubernetes.io/service-name=kube-dns
    with:
      pods: {resource: pods, namespace: kube-system, selector: k8s-app=kube-dns}
      deployment: {resource: deployments.apps, namespace: kube-system, name: coredns}
    # The fix must also work for new CoreDNS Pods.
    first:
      - settle
      - run: kubectl delete pods -n kube-system -l k8s-app=kube-dns --wait=false
        expect: the CoreDNS Pods can be recreated
        found: the Pods cannot be deleted
    within: 90
    conditions:
      - that: deployment != null && deployment.spec.replicas == 2
        expect: Deployment coredns with 2 replicas
        main: true
        found: 'deployment == null ? "the Deployment does not exist" : "replicas: " + string(deployment.spec.replicas)'
      - that: >-
          endpoints(objects).filter(e, e.ready).map(e, e.address).sort() == pods.map(p,
          p.?status.?podIP.orValue("")).sort() && size(pods) == 2
        expect: both CoreDNS Pods as ready endpoints of kube-dns, including after they are recreated
        main: true
        found: '"ready endpoints: " + string(objects.map(s, size(endpoints(s).filter(e, e.ready && pods.exists(p, p.?status.?podIP.orValue("") == e.addresses[0])))).sum()) + ", CoreDNS Pods: " + string(size(pods))'
  - id: address-kept
    kind: unchanged
    title: The DNS Service has its original cluster IP and ports
    why: The kubelet writes this address to each Pod's resolv.conf, so Pods cannot find a DNS Service at another address.
    weight: 10
    resource: services
    namespace: kube-system
    name: kube-dns
    allowRecreate: true
    fields: [spec.clusterIP, spec.ports]
  - id: labels-kept
    kind: unchanged
    title: The CoreDNS labels and Pod template are unchanged
    why: NetworkPolicies and monitoring select CoreDNS by these labels and stop matching if they change.
    weight: 5
    resource: deployments.apps
    namespace: kube-system
    name: coredns
    allowRecreate: true
    fields: [spec.selector, spec.template]
  - id: pods-kept
    kind: absent
    title: The CoreDNS Pods keep their labels
    why: A relabeled Pod leaves its ReplicaSet, and is not replaced when it fails.
    weight: 5
    resource: pods
    namespace: kube-system
    where: object.metadata.name.startsWith("coredns-") && object.metadata.labels[?"k8s-app"].orValue("") != "kube-dns"
    expect: no relabeled CoreDNS Pod
explanation: |
  The kubelet writes the cluster IP of the Service `kube-dns` to each Pod's `/etc/resolv.conf`, so that address must
  not change. Relabeling the CoreDNS Pods does not last: a Pod that no longer matches its ReplicaSet is replaced by
  one with the labels from the template.
