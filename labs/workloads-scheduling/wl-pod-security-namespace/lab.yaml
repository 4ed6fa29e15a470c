# yaml-language-server: $schema=../../lab.schema.json
id: wl-pod-security-namespace
title: Enforce the restricted Pod Security Standard
domain: workloads-scheduling
competency: Configure Pod admission and scheduling (limits, node affinity, etc.)
skills: [pod-security]
pages: [pod-security]
docs:
  - {title: Enforce Pod Security Standards with Namespace Labels, url: https://kubernetes.io/docs/tasks/configure-pod-container/enforce-standards-namespace-labels/}
  - {title: Pod Security Standards, url: https://kubernetes.io/docs/concepts/security/pod-security-standards/}
  - title: Configure a Security Context for a Pod or Container
    url: https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
    search: security context
    section: Set the security context for a Container
  - title: Configure a Security Context for a Pod or Container
    url: https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
    search: security context
    section: Set the Seccomp Profile for a Container
difficulty: 2
minutes: 7
kubernetes: current
namespace: __NS__
values:
  ns: [crypt, vault-room, treasury]
  app: [relay, gatekeeper, teller]
  uid: [10001, 12000, 20480]
task: |
  **Context**

  The Deployment `__APP__` in namespace `__NS__` runs as root. Its application listens on port 8080 and also works as a non-root user.

  **Task**

  1. Enforce the latest version of the `restricted` Pod Security Standard in namespace `__NS__`.
  2. Update `__APP__` so that it complies with the standard and runs as user ID `__UID__`.
  3. Ensure that both replicas are available and that new Pods of the Deployment are admitted.

  Do not move the Deployment to another namespace. Do not change the name or the image of its container.
passages:
  1: pod-security#overview
  2: pod-security#a-pod-that-meets-the-restricted-standard
hints:
  - items: [1]
    text: Pod Security Admission is configured with namespace labels of the form `pod-security.kubernetes.io/MODE=LEVEL`. Only one of the three modes rejects Pods.
  - items: [2, 3]
    text: After you label the namespace, restart the Deployment. The warning and the ReplicaSet's events list every violation.
  - items: [2]
    text: 'Set `runAsUser`, `runAsNonRoot: true`, `seccompProfile.type: RuntimeDefault`, `allowPrivilegeEscalation: false` and `capabilities.drop: [ALL]`. The last two exist only in a container''s `securityContext`.'
prepare:
  - kubectl apply -f app.yaml
checks:
  - id: rules
    kind: object
    title: The namespace enforces the restricted standard
    why: The warn and audit modes only report violations, so noncompliant Pods are still admitted.
    weight: 35
    items: [1]
    resource: namespaces
    name: __NS__
    conditions:
      - that: object.metadata.labels["pod-security.kubernetes.io/enforce"] == "restricted"
        expect: the restricted level in enforce mode
        found: object.metadata.labels[?"pod-security.kubernetes.io/enforce"].orValue("no level is enforced")
      - that: object.metadata.labels[?"pod-security.kubernetes.io/enforce-version"].orValue("latest").matches("^(latest|v1\\.(3[4-9]|[4-9][0-9]))$")
        expect: the latest version of the standard
        found: '"enforce-version=" + object.metadata.labels["pod-security.kubernetes.io/enforce-version"]'
  - id: admitted
    kind: converge
    title: New __APP__ Pods are admitted and available
    why: Admission does not evict Pods, so a noncompliant Deployment keeps running until its Pods have to be replaced.
    weight: 10
    items: [3]
    after: [2]
    kept: true
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    first:
      - run: kubectl rollout restart deployment __APP__ -n __NS__
        expect: a Deployment __APP__ in namespace __NS__ that can be restarted
        found: the Deployment is missing or paused
    within: 90
    conditions:
      - that: rolloutComplete(object, 2)
        expect: 2 updated and available replicas after a restart
        found: describeRollout(object)
  - id: compliant
    kind: converge
    title: __APP__ complies with the standard and runs as user __UID__
    why: Admission does not evict Pods, so a noncompliant Deployment keeps running until its Pods have to be replaced.
    weight: 40
    items: [2]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    with:
      pods: {resource: pods, namespace: __NS__, selector: app=__APP__}
    first:
      - kubectl label namespace __NS__ --overwrite pod-security.kubernetes.io/enforce=restricted pod-security.kubernetes.io/enforce-version=latest
      - run: kubectl rollout restart deployment __APP__ -n __NS__
        expect: a Deployment __APP__ in namespace __NS__ that can be restarted
        found: the Deployment is missing or paused
    within: 90
    conditions:
      - that: rolloutComplete(object)
        expect: new Pods that the restricted standard admits
        found: conditions(object).filter(c, c.type == "ReplicaFailure").map(c, c.message)[?0].orValue(describeRollout(object))
      - that: size(ownedPods(object, pods)) > 0 && ownedPods(object, pods).all(p, p.spec.containers.all(c, runAsUser(p, c) == __UID__))
        expect: containers that run as user __UID__
        found: ownedPods(object, pods).map(p, p.spec.containers.map(c, "user " + string(c.?securityContext.?runAsUser.orValue(p.spec.?securityContext.?runAsUser.orValue("not set")))).join(", ")).distinct()
  - id: refused
    kind: converge
    title: Noncompliant Pods are rejected
    why: A privileged container that runs as root has full access to its node and to the other Pods on it.
    weight: 10
    items: [1]
    resource: deployments.apps
    namespace: __NS__
    name: intruder
    first:
      - run: kubectl create -f intruder.yaml
        expect: a namespace __NS__ that accepts new Deployments
        found: the API server rejects a new Deployment
    within: 30
    conditions:
      - that: conditions(object).exists(c, c.type == "ReplicaFailure" && c.status == "True" && c.message.contains("violates PodSecurity"))
        expect: rejection of a privileged Pod
        found: '"the Pod was admitted"'
  - id: container
    kind: object
    title: The container has its original name and image
    why: A security context makes this image compliant, so the application does not need to be replaced.
    weight: 5
    kept: true
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    conditions:
      - that: object.spec.template.spec.containers.map(c, c.name + " " + shortImage(c.image)) == ["relay nginxinc/nginx-unprivileged:1.29"]
        expect: one container named relay with the image nginxinc/nginx-unprivileged:1.29
        found: object.spec.template.spec.containers.map(c, c.name + " with the image " + c.image)
explanation: |
  Pod Security Admission rejects Pods, but never a Deployment. Instead, its ReplicaSet fails to create Pods, which shows
  in the ReplicaSet's events and in the `ReplicaFailure` condition. Running Pods are not affected until they are
  replaced, so an available Deployment does not prove that it complies.
