# yaml-language-server: $schema=../../lab.schema.json
id: wl-image-pull-secret
title: Pull images from a private registry
domain: workloads-scheduling
competency: Use ConfigMaps and Secrets to configure applications
skills: [secrets, pod-failures]
pages: [secrets]
docs:
  - {title: Pull an Image from a Private Registry, url: https://kubernetes.io/docs/tasks/configure-pod-container/pull-image-private-registry/}
  - title: Configure Service Accounts for Pods
    url: https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/
    search: service account
    section: Add image pull secret to service account
difficulty: 2
minutes: 5
kubernetes: current
namespace: __NS__
values:
  ns: [museum, archive, treasury]
  app: [relic, scroll, amulet]
  account: [curator, custodian, keeper]
  project: [vitrines, folios, caskets]
  user: [registrar, librarian, steward]
  secret: [house-registry, registry-login, pull-access]
task: |
  **Context**

  The image of the Deployment `__APP__` in namespace `__NS__` was moved to the private registry `registry.lab`, which requires
  authentication. Since then, its Pods have failed to start.

  **Task**

  1. Create an image pull Secret named `__SECRET__` in namespace `__NS__` for the server `registry.lab`, with the username `__USER__` and the password `__USER__-pull-7c1f`.
  2. Configure the ServiceAccount `__ACCOUNT__` so that every new Pod that uses it can pull images with this Secret.
  3. Ensure that both replicas of `__APP__` are available.

  Do not change the Pod spec in the Deployment.
passages:
  1: secrets#pull-images-from-a-private-registry
  2: secrets#pull-images-from-a-private-registry
hints:
  - items: [1]
    text: Registry credentials need a specific type of Secret. See `kubectl create secret docker-registry --help`.
  - items: [2]
    text: Add the Secret to the ServiceAccount's `imagePullSecrets` list with `kubectl patch` or `kubectl edit`.
  - items: [3]
    text: The `imagePullSecrets` of a ServiceAccount are copied into a Pod only when the Pod is created. Replace the existing Pods with `kubectl rollout restart`.
prepare:
  - kubectl apply -f house.yaml
  - sleep 40
checks:
  - id: runs
    kind: converge
    title: Both replicas are available
    why: A container cannot start until the kubelet can authenticate to the registry and pull its image.
    weight: 35
    items: [3]
    after: [1, 2]
    skills: [secrets, pod-failures]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    within: 60
    conditions:
      - that: rolloutComplete(object, 2)
        expect: 2 updated and available replicas
        found: describeRollout(object)
  - id: account
    kind: object
    title: The ServiceAccount references the Secret
    why: Image pull Secrets on a ServiceAccount apply to every new Pod that uses it, so they are managed in one place.
    weight: 30
    items: [2]
    skills: [secrets]
    resource: serviceaccounts
    namespace: __NS__
    name: __ACCOUNT__
    conditions:
      - that: object.?imagePullSecrets.orValue([]).exists(s, s.name == "__SECRET__")
        expect: __SECRET__ in imagePullSecrets
        found: 'object.?imagePullSecrets.orValue([]).map(s, s.name)'
  - id: secret
    kind: object
    title: The Secret has a registry credential type
    why: The kubelet ignores an image pull Secret that does not have a Docker config type.
    weight: 10
    items: [1]
    skills: [secrets]
    resource: secrets
    namespace: __NS__
    name: __SECRET__
    conditions:
      - that: object.type in ["kubernetes.io/dockerconfigjson", "kubernetes.io/dockercfg"]
        expect: a Secret type for registry credentials
        found: object.type
  - id: others
    kind: converge
    title: The registry accepts the credentials
    why: The kubelet uses a Secret only for the server that it names.
    weight: 15
    items: [1]
    skills: [secrets]
    resource: pods
    namespace: __NS__
    name: newcomer
    first:
      - run: kubectl run newcomer -n __NS__ --image=registry.lab/__PROJECT__/httpd:2.4 --overrides='{"spec":{"imagePullSecrets":[{"name":"__SECRET__"}]}}'
        expect: a new Pod that uses the Secret __SECRET__
        found: the API server rejects the Pod
    within: 60
    conditions:
      - that: object.status.phase == "Running"
        expect: a new Pod with an image from registry.lab in phase Running
        found: containerStatuses(object).map(c, c.state.?waiting.?reason.orValue("not running"))
  - id: template
    kind: unchanged
    allowRecreate: true
    title: The Deployment's Pod spec is unchanged
    why: A manual change to the Pod spec makes it differ from the application's manifests.
    weight: 10
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    fields: [spec.template.spec]
explanation: |
  The kubelet uses the credentials whose server matches the image's registry. If the Secret is `Opaque` or names a
  different server, the pull is anonymous and fails with `no basic auth credentials`. A wrong password results in `401
  Unauthorized`.
