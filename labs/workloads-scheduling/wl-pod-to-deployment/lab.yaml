# yaml-language-server: $schema=../../lab.schema.json
id: wl-pod-to-deployment
title: Convert a Pod to a Deployment and replace a Pod
domain: workloads-scheduling
competency: Understand the primitives used to create robust, self-healing, application deployments
skills: [manifests, deployments, pods]
pages: [deployments, changing]
docs:
  - title: Deployments
    url: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
    search: deployment
    section: Creating a Deployment
  - {title: Pods, url: https://kubernetes.io/docs/concepts/workloads/pods/}
difficulty: 2
minutes: 8
kubernetes: current
namespace: post-office
values:
  count: [3, 2]
  rate: [express, priority]
task: |
  **Context**

  The Pods `sorter` and `stamper` in namespace `post-office` were created without a controller, and their manifests are lost.

  **Task**

  1. Create a Deployment named `sorter` with __COUNT__ replicas in the same namespace. Its Pods must have the labels, container
     and volumes of the Pod `sorter`, and must not be tied to a specific node.
  2. Delete the Pod `sorter`.
  3. Change the environment variable `RATE` of the Pod `stamper` to `__RATE__`. It must remain a standalone Pod with the
     same name, labels and other settings.
passages:
  1: deployments#overview
  2: kubectl#update-and-delete-objects
  3: changing#immutable-fields
hints:
  - items: [1]
    text: '`kubectl get pod sorter -n post-office -o yaml` prints the labels and the spec for the Pod template. Leave out `nodeName`.'
  - items: [3]
    text: The environment of an existing Pod is immutable, so you must delete the Pod and create it again.
  - items: [3]
    text: Save `stamper` to a file, edit the value, and run `kubectl replace --force -f FILE`.
prepare:
  - kubectl apply -f post-office.yaml
  - kubectl create -f pods.yaml
checks:
  - id: template
    kind: object
    title: The Pod template matches the original Pod
    why: The Service selects the Pods by their labels, and the application needs its environment and configuration.
    weight: 30
    items: [1]
    skills: [manifests]
    resource: deployments.apps
    namespace: post-office
    name: sorter
    conditions:
      - that: object.spec.template.metadata.labels["app"] == "sorter" && object.spec.template.metadata.labels["tier"] == "mail"
        expect: the labels of the Pod sorter
        main: true
        found: object.spec.template.metadata.labels.map(key, key + "=" + object.spec.template.metadata.labels[key])
      - that: object.spec.template.spec.containers.map(c, c.name + " with " + shortImage(c.image)) == ["sorter with nginx:1.29"]
        expect: the container sorter with nginx:1.29
        main: true
      - that: env(mainContainer(object, "sorter")).map(e, e.name + "=" + e.value) == ["DISTRICT=riverside"]
        expect: the environment variables of the Pod sorter
        main: true
      - that: >-
          volumes(object).exists(v, v.?configMap.?name.orValue("") == "routes" &&
          volumeMounts(mainContainer(object, "sorter")).exists(m, m.name == v.name &&
          m.mountPath == "/etc/routes"))
        expect: the volume and the volume mount of the Pod sorter
        main: true
        found: '"the ConfigMap routes is not mounted at /etc/routes"'
  - id: replicas
    kind: converge
    title: __COUNT__ replicas are available, and can run on any node
    why: A template with a nodeName bypasses the scheduler, so all replicas fail together with that node.
    weight: 20
    items: [1]
    skills: [deployments]
    resource: deployments.apps
    namespace: post-office
    name: sorter
    conditions:
      - that: '!has(object.spec.template.spec.nodeName) && !object.spec.template.spec.?nodeSelector[?"kubernetes.io/hostname"].hasValue()'
        expect: a Pod template that is not tied to a node
        found: 'nodeName(object) == "" ? "a nodeSelector for kubernetes.io/hostname" : "nodeName: " + nodeName(object)'
      - that: object.spec.replicas == __COUNT__ && replicas(object).available == __COUNT__
        expect: __COUNT__ available replicas
        found: replicas(object).available
  - id: deleted
    kind: absent
    goal: true
    title: The standalone Pod sorter is deleted
    why: A Deployment does not adopt the Pod, so it would keep receiving traffic and miss every update.
    weight: 10
    items: [2]
    skills: [pods]
    resource: pods
    namespace: post-office
    name: sorter
    where: '!has(object.metadata.deletionTimestamp)'
    expect: no Pod named sorter
  - id: rate
    kind: converge
    title: stamper runs with the new value
    why: A container reads its environment when it starts, and the API server rejects changes to the environment of a Pod.
    weight: 30
    items: [3]
    skills: [manifests, pods]
    resource: pods
    namespace: post-office
    name: stamper
    within: 30
    conditions:
      - that: env(mainContainer(object, "stamper")).filter(e, e.name == "RATE").map(e, e.value) == ["__RATE__"]
        expect: RATE=__RATE__
      - that: object.status.phase == "Running"
        expect: a Running Pod
  - id: stamper-kept
    kind: unchanged
    allowRecreate: true
    title: stamper keeps its other settings
    why: A Pod that is recreated from memory easily loses labels, environment variables or resource requests.
    weight: 10
    items: [3]
    skills: [manifests, pods]
    resource: pods
    namespace: post-office
    name: stamper
    condition:
      that: >-
        old.metadata.labels.all(key, object.metadata.labels[key] == old.metadata.labels[key]) && !has(object.metadata.ownerReferences) &&
        object.spec.containers.map(c, [c.name, c.image, c.resources, c.env.filter(e, e.name != "RATE")]) ==
        old.spec.containers.map(c, [c.name, c.image, c.resources, c.env.filter(e, e.name != "RATE")])
        && mounts(object).map(m, m.mountPath) == mounts(old).map(m, m.mountPath)
      expect: the original labels, container name, image, resources, volume mounts and other environment variables of stamper
    objects:
      # The condition covers these fields. The name of the token volume and the node differ in each new Pod.
      - resource: pods
        namespace: post-office
        name: stamper
        allowRecreate: true
        ignore: [metadata.labels, spec.nodeName, spec.volumes, spec.containers.*.volumeMounts, spec.containers.*.env]
explanation: |
  The `template` of a Deployment has the same `metadata.labels` and `spec` as a Pod. If you copy them from a running
  Pod, remove `nodeName`, which the scheduler added. The Deployment does not adopt the original Pod, because its
  ReplicaSet also selects the label `pod-template-hash`.
