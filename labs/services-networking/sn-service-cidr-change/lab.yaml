# yaml-language-server: $schema=../../lab.schema.json
id: sn-service-cidr-change
title: Change the Service IP range
domain: services-networking
competency: Use ClusterIP, NodePort, LoadBalancer service types and endpoints
skills: [services, static-pods]
pages: [services, control-plane-settings]
docs:
  - title: Extend Service IP Ranges
    url: https://kubernetes.io/docs/tasks/network/extend-service-ip-ranges/
    search: extend service ip ranges
    section: Adding a new ServiceCIDR
  - {title: Kubernetes Default ServiceCIDR Reconfiguration, url: https://kubernetes.io/docs/tasks/network/reconfigure-default-service-ip-ranges/}
difficulty: 3
minutes: 12
kubernetes: current
profile: solo
host: controlplane
namespace: __NS__
values:
  ns: [ferry, tramway]
  net: ['10.128', '172.21']
  range: [services-east, services-next]
task: |
  **Context**

  The cluster's Services are moving to the IP range `__NET__.0.0/16`. Existing Services will be migrated later.

  **Task**

  1. Configure kube-apiserver and kube-controller-manager to use only the new Service IP range.
  2. Create a ServiceCIDR `__RANGE__` for the new range.
  3. In namespace `__NS__`, expose the Deployment `timetable` on port `80` with a second Service, `timetable-new`. Its
     cluster IP must be in the new range.

  Do not delete or recreate the existing Service `timetable`.
passages:
  1: control-plane-settings#find-the-flag
  2: services#add-a-range-of-cluster-ips
  3: services#add-a-range-of-cluster-ips
hints:
  - items: [1]
    text: Both static Pod manifests in `/etc/kubernetes/manifests` have the flag `--service-cluster-ip-range`. Wait for both components to restart.
  - items: [2]
    text: The API server allocates cluster IPs from the ServiceCIDR objects, and `--service-cluster-ip-range` does not update them. See `kubectl get servicecidrs,ipaddresses`.
  - items: [3]
    text: While two ServiceCIDRs are ready, a new Service can get an address from either. Request one with `kubectl expose --cluster-ip`.
prepare:
  - kubectl apply -f timetable.yaml
checks:
  - id: apiserver
    kind: host
    title: kube-apiserver runs with the new range
    why: The API server recreates the default ServiceCIDR and the kubernetes Service from this flag.
    weight: 20
    items: [1]
    skills: [static-pods]
    host: controlplane
    within: 90
    conditions:
      - that: host.processes["kube-apiserver"].flags["service-cluster-ip-range"] == "__NET__.0.0/16"
        expect: kube-apiserver running with the Service IP range __NET__.0.0/16
        found: '"kube-apiserver" in host.processes ? host.processes["kube-apiserver"].flags[?"service-cluster-ip-range"].orValue("not set") : "kube-apiserver is not running"'
  - id: controller-manager
    kind: host
    title: kube-controller-manager runs with the new range
    why: The controller manager uses this flag to keep the Pod CIDRs of nodes out of the Service IP range.
    weight: 20
    items: [1]
    skills: [static-pods]
    host: controlplane
    within: 90
    conditions:
      - that: host.processes["kube-controller-manager"].flags["service-cluster-ip-range"] == "__NET__.0.0/16"
        expect: kube-controller-manager running with the Service IP range __NET__.0.0/16
        found: '"kube-controller-manager" in host.processes ? host.processes["kube-controller-manager"].flags[?"service-cluster-ip-range"].orValue("not set") : "kube-controller-manager is not running"'
  - id: range
    kind: converge
    title: The ServiceCIDR __RANGE__ exists
    why: The API server allocates cluster IPs only from ServiceCIDRs, whatever its flag says.
    weight: 20
    items: [2]
    skills: [services]
    resource: servicecidrs.networking.k8s.io
    name: __RANGE__
    within: 90
    hold: 0
    conditions:
      - that: object.spec.cidrs == ["__NET__.0.0/16"]
        expect: the range __NET__.0.0/16
      - that: '!has(object.metadata.deletionTimestamp)'
        expect: a ServiceCIDR that accepts new allocations
        found: '"it is being deleted"'
  - id: address
    kind: converge
    title: timetable-new has a cluster IP in the new range
    why: A Service that gets its address from the old range has to be recreated during the migration.
    weight: 20
    items: [3]
    after: [2]
    skills: [services]
    resource: services
    namespace: __NS__
    name: timetable-new
    within: 90
    hold: 0
    conditions:
      - that: object.spec.clusterIP.startsWith("__NET__.")
        expect: a cluster IP in __NET__.0.0/16
        found: object.spec.clusterIP
  - id: traffic
    kind: converge
    title: timetable-new forwards port 80 to the Deployment
    why: A Service with the wrong selector or target port has an address but serves no requests.
    weight: 10
    items: [3]
    after: [2]
    skills: [services]
    resource: endpointslices.discovery.k8s.io
    namespace: __NS__
    selector: kubernetes.io/service-name=timetable-new
    with:
      service: {resource: services, namespace: __NS__, name: timetable-new}
    within: 90
    hold: 0
    conditions:
      - that: service.spec.ports.exists(p, p.port == 80 && p.protocol == "TCP")
        expect: a Service timetable-new with port 80
        found: service.spec.ports.map(p, p.port)
      - that: objects.exists(s, s.ports.exists(p, p.port == 80) && s.endpoints.exists(e, e.targetRef.name.startsWith("timetable-")))
        expect: port 80 of the timetable Pods as endpoints
        main: true
        found: '"no such endpoints"'
  - id: existing
    kind: unchanged
    title: The existing Service keeps its address
    why: Clients that have cached the old cluster IP lose their connection if the Service is recreated.
    weight: 10
    resource: services
    namespace: __NS__
    name: timetable
    fields: [spec.clusterIP]
explanation: |
  The API server allocates cluster IPs from the ServiceCIDR objects. It uses `--service-cluster-ip-range` only to
  create the ServiceCIDR `kubernetes` if that is missing. A cluster IP is immutable, so a complete migration also
  recreates every Service, reissues the API server's certificate and updates the kubelets' `clusterDNS`.
  On a real cluster, complete it, so that the flag matches the ServiceCIDR `kubernetes` again.
