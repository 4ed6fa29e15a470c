# yaml-language-server: $schema=../../lab.schema.json
id: ca-static-pod-worker
title: Create and expose a static Pod
domain: cluster-architecture
competency: Create and manage Kubernetes clusters using kubeadm
skills: [static-pods, external-services]
pages: [static-pods]
docs:
  - title: Create static Pods
    url: https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/
    search: static pods
    section: Filesystem-hosted static Pod manifest
  - {title: Service, url: https://kubernetes.io/docs/concepts/services-networking/service/}
difficulty: 1
minutes: 5
kubernetes: current
host: __NODE__
hosts: [controlplane]
values:
  node: [node02, node01]
  folder: [/etc/kubernetes/beacons, /srv/kubelet/static, /etc/kubelet.d]
  image: ['nginx:1.29', 'httpd:2.4']
task: |
  **Context**

  An application must keep running on the node `__NODE__` even when the control plane is unavailable.

  **Task**

  1. Create a static Pod named `beacon` in namespace `default` on `__NODE__`. It must have one container with the image
     `__IMAGE__`, container port `80` and a CPU request of `50m`.
  2. Expose the Pod's port `80` with a NodePort Service named `beacon-svc` in namespace `default`. Use `80` as the
     Service port.
passages:
  1: static-pods#overview
  2: services#nodeport-services
hints:
  - items: [1]
    text: The kubelet starts static Pods from one directory on its node, and the path can differ between nodes. Check `/var/lib/kubelet/config.yaml`.
  - items: [1]
    text: '`kubectl run beacon --image=__IMAGE__ --port=80 --dry-run=client -o yaml` generates most of the manifest, including a label.'
  - items: [1]
    text: Save the manifest in the `staticPodPath` directory, `__FOLDER__`.
  - items: [2]
    text: On `controlplane`, run `kubectl expose pod beacon-__NODE__ --name=beacon-svc --type=NodePort --port=80`.
prepare:
  - >-
    ssh __NODE__ 'mkdir -p __FOLDER__ && sed -i "s,^staticPodPath:.*,staticPodPath: __FOLDER__," /var/lib/kubelet/config.yaml && systemctl restart kubelet'
checks:
  - id: pod
    kind: converge
    title: The static Pod is running
    why: The kubelet can start a static Pod without the API server, which it cannot do for a regular Pod.
    weight: 40
    items: [1]
    skills: [static-pods]
    resource: pods
    namespace: default
    name: beacon-__NODE__
    within: 60
    conditions:
      - that: 'object.metadata.annotations[?"kubernetes.io/config.source"].orValue("api") == "file"'
        expect: a static Pod
        found: '"a regular Pod created through the API server"'
      - that: object.status.phase == "Running" && object.spec.nodeName == "__NODE__"
        expect: a Running Pod on __NODE__
        found: object.status.phase + " on " + object.spec.?nodeName.orValue("no node")
  - id: container
    kind: converge
    title: The container has the required settings
    why: Without a CPU request, the scheduler does not account for the static Pod when it places other Pods on the node.
    weight: 20
    items: [1]
    skills: [static-pods]
    resource: pods
    namespace: default
    name: beacon-__NODE__
    conditions:
      - that: object.spec.containers.map(c, shortImage(c.image)) == ["__IMAGE__"]
        expect: one container with the image __IMAGE__
      - that: containerPorts(object.spec.containers[0]).exists(p, p.containerPort == 80)
        expect: container port 80
        found: containerPorts(object.spec.containers[0]).map(p, p.containerPort)
      - that: request(object.spec.containers[0], "cpu") == quantity("50m")
        expect: a CPU request of 50m
        main: true
        found: describeResources(object.spec.containers[0])
  - id: service
    kind: object
    title: The Service is a NodePort Service on port 80
    why: A ClusterIP Service is reachable only from inside the cluster.
    weight: 10
    items: [2]
    skills: [external-services]
    resource: services
    namespace: default
    name: beacon-svc
    conditions:
      - that: object.spec.type == "NodePort"
        expect: a Service of type NodePort
      - that: object.spec.ports.exists(p, p.port == 80)
        expect: Service port 80
        found: object.spec.ports.map(p, p.port)
  - id: answers
    kind: converge
    title: The Service routes to the static Pod
    why: A Service whose selector matches no Pods has no endpoints, so connections to it fail.
    weight: 20
    items: [2]
    after: [1]
    skills: [external-services]
    resource: endpointslices.discovery.k8s.io
    namespace: default
    selector: kubernetes.io/service-name=beacon-svc
    within: 60
    hold: 70
    conditions:
      - that: objects.exists(s, endpoints(s).exists(e, e.pod == "beacon-__NODE__" && e.ready) && s.ports.exists(p, p.port == 80))
        expect: port 80 of beacon-__NODE__ as a ready endpoint
        found: 'objects.exists(s, endpoints(s).size() > 0) ? objects.map(s, endpoints(s).map(e, (e.pod == "" ? e.address : e.pod) + " on port " + s.ports.map(p, string(p.port)).join(", "))).flatten().join("; ") : "the Service has no endpoints"'
      - that: endpoints(objects).all(e, e.pod == "beacon-__NODE__")
        expect: no other endpoint
        found: 'endpoints(objects).filter(e, e.pod != "beacon-__NODE__").map(e, e.pod == "" ? e.address : "Pod " + e.pod)'
        why: A regular Pod with the same labels also receives requests that are meant for the static Pod.
  - id: request
    kind: probe
    title: The static Pod responds through the Service
    why: A request succeeds only if the Service forwards it to a port on which the container listens.
    weight: 10
    items: [2]
    after: [1]
    skills: [external-services]
    tries:
      - from: {namespace: default}
        to: {host: beacon-svc.default, port: 80, status: 200}
    within: 60
exemptions:
  - {proof: findings, scripts: [kubelet-stopped.sh], reason: The endpoint fails only later when the node stops reporting.}
explanation: |
  The kubelet runs every Pod manifest in its directory, whether or not the API server is reachable. For each one, it
  creates a mirror Pod in the API. Deleting the mirror Pod does not affect the running containers.
