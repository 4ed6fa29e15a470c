# yaml-language-server: $schema=../../lab.schema.json
id: ca-helm-find-remove
title: Find and uninstall a Helm release
domain: cluster-architecture
competency: Use Helm and Kustomize to install cluster components
skills: [helm]
pages: [helm]
docs:
  - {title: helm list, url: https://helm.sh/docs/helm/helm_list/}
  - {title: helm uninstall, url: https://helm.sh/docs/helm/helm_uninstall/}
difficulty: 1
minutes: 4
kubernetes: current
values:
  name: [ropes, sails, anchors]
  tag: [2.4.59, 2.4.62]
  stuck: [lamps, flags]
task: |
  **Context**

  Five Helm releases are installed across several namespaces. The image `httpd:__TAG__` is no longer approved for use.

  **Task**

  1. Find the release that runs the image `httpd:__TAG__` and uninstall it.
  2. Find the release that is stuck in a pending state. Write its name and namespace, separated by a space, to
     `~/pending.txt`.

  Do not modify or uninstall any other release, including the pending one.
passages:
  1: helm#uninstall-a-release
  2: helm#inspect-releases-and-render-templates
hints:
  - items: [1, 2]
    text: '`helm list` and `helm uninstall` work on one namespace. `helm list -A` shows the releases in all namespaces.'
  - items: [1]
    text: '`helm list` does not show images, so look at the Pods. The label `app.kubernetes.io/instance` names the release that a Pod belongs to.'
  - items: [1]
    text: Run `kubectl get deployments -A -o wide` to see the images and selectors, then `helm uninstall NAME -n NAMESPACE`.
  - items: [2]
    text: '`helm list -A --pending` shows the stuck release.'
prepare:
  - ssh controlplane helm install apples kiosk --repo http://charts.lab:8080 -n fruit --create-namespace --set fullnameOverride=stall-1
  - ssh controlplane helm install pears kiosk --repo http://charts.lab:8080 -n fruit --set fullnameOverride=stall-2,image.repository=httpd,image.tag=2.4.63
  - ssh controlplane helm install __NAME__ kiosk --repo http://charts.lab:8080 -n harbour --create-namespace --set fullnameOverride=stall-3,image.repository=httpd,image.tag=__TAG__
  - ssh controlplane helm install bells kiosk --repo http://charts.lab:8080 -n tower --create-namespace --set fullnameOverride=stall-4
  - ssh controlplane 'timeout -s KILL 1 helm install __STUCK__ kiosk --repo http://charts.lab:8080 -n night --create-namespace --set fullnameOverride=stall-5 --wait || true'
checks:
  - id: gone
    kind: object
    title: The release's resources are removed
    why: Deleting only the Deployment leaves the release's other resources in the cluster.
    weight: 25
    items: [1]
    resource: deployments.apps
    namespace: harbour
    with:
      services: {resource: services, namespace: harbour}
      revisions: {resource: secrets, namespace: harbour, selector: 'owner=helm,name=__NAME__'}
    conditions:
      - that: >-
          !objects.exists(o, o.metadata.name == "stall-3") && !services.exists(s, s.metadata.name == "stall-3") &&
          revisions.all(r, r.metadata.labels.status in ["uninstalled", "superseded"])
        expect: all resources of the release removed by Helm
        found: >-
          objects.exists(o, o.metadata.name == "stall-3") ? "its Deployment still exists" :
          services.exists(s, s.metadata.name == "stall-3") ? "its Service still exists" : "the resources were deleted, but the release is still installed"
  - id: forgotten
    kind: object
    title: The release is uninstalled
    why: While the release is still installed, the next upgrade recreates the Deployment with the unapproved image.
    weight: 15
    items: [1]
    resource: secrets
    namespace: harbour
    selector: owner=helm,name=__NAME__
    conditions:
      - that: objects.all(r, r.metadata.labels.status in ["uninstalled", "superseded"])
        expect: the release that used httpd:__TAG__ uninstalled
        found: '"the release is still installed"'
  - id: pending
    kind: file
    title: pending.txt names the release and its namespace
    why: Release names are unique only within a namespace, so both are needed to identify a release.
    weight: 40
    items: [2]
    path: pending.txt
    as: lines
    conditions:
      - that: value.join(" ").matches("^__STUCK__[ \t]+night$")
        expect: the name and namespace of the pending release
        found: value
  - id: apples
    kind: unchanged
    title: The release of the Deployment stall-1 is unchanged
    why: It belongs to a separate release that does not use the unapproved image.
    weight: 5
    resource: deployments.apps
    namespace: fruit
    name: stall-1
    fields: [metadata.uid, spec]
    objects:
      - {namespace: fruit, selector: app.kubernetes.io/instance=apples}
      - {resource: secrets, namespace: fruit, selector: 'owner=helm,name=apples'}
  - id: pears
    kind: unchanged
    title: The release of the Deployment stall-2 is unchanged
    why: Only one tag of the image is unapproved, and this release uses a different one.
    weight: 5
    resource: deployments.apps
    namespace: fruit
    name: stall-2
    fields: [metadata.uid, spec]
    objects:
      - {namespace: fruit, selector: app.kubernetes.io/instance=pears}
      - {resource: secrets, namespace: fruit, selector: 'owner=helm,name=pears'}
  - id: bells
    kind: unchanged
    title: The release of the Deployment stall-4 is unchanged
    why: It belongs to a separate release that does not use the unapproved image.
    weight: 5
    resource: deployments.apps
    namespace: tower
    name: stall-4
    fields: [metadata.uid, spec]
    objects:
      - {namespace: tower}
  - id: stuck
    kind: unchanged
    title: The pending release is unchanged
    why: Uninstalling the release deletes the record that is needed to investigate why it is stuck.
    weight: 5
    resource: secrets
    namespace: night
    name: sh.helm.release.v1.__STUCK__.v1
    objects:
      - {namespace: night}
explanation: |
  Helm stores a release in the namespace where it was installed, and a release stays in `pending-install` if Helm is
  killed during the installation. Deleting the Deployment would also stop the Pod, but the Service and the release would
  remain, and the next upgrade would recreate it.
