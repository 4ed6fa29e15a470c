# yaml-language-server: $schema=../../lab.schema.json
id: wl-security-context
title: Configure a container's security context
domain: workloads-scheduling
competency: Configure Pod admission and scheduling (limits, node affinity, etc.)
skills: [pod-security, volumes]
pages: [pod-security]
docs:
  - title: Configure a Security Context for a Pod or Container
    url: https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
    search: security context
    section: Set the security context for a Container
  - title: Configure a Security Context for a Pod or Container
    url: https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
    search: security context
    section: Set capabilities for a Container
difficulty: 2
minutes: 6
kubernetes: current
profile: solo
namespace: waterworks
values:
  identity: [{user: 2100, group: 3100}, {user: 1500, group: 4200}]
  capability: [NET_BIND_SERVICE, NET_RAW]
task: |
  **Context**

  The container of the Deployment `meter` in namespace `waterworks` runs as root. It writes temporary files to
  `/var/spool/meter`, and exits if it cannot.

  **Task**

  1. Run the container with user ID `__USER__` and primary group ID `__GROUP__`.
  2. Drop all Linux capabilities, and add only `__CAPABILITY__`.
  3. Make the container's root file system read-only.
  4. Ensure that the Deployment is rolled out and that its Pod keeps running.

  Do not change the container's image or command.
passages:
  1: pod-security#a-pod-that-meets-the-restricted-standard
  2: pod-security#a-pod-that-meets-the-restricted-standard
  3: pod-security#a-pod-that-meets-the-restricted-standard
  4: pod-security#a-pod-that-meets-the-restricted-standard
hints:
  - items: [1, 2, 3]
    text: See `kubectl explain pod.spec.containers.securityContext`. Capabilities and the read-only root file system can only be set on a container.
  - items: [1, 2, 3]
    text: Use `runAsUser`, `runAsGroup`, `capabilities` and `readOnlyRootFilesystem`. Then read the log of the new Pod.
  - items: [4]
    text: Volumes stay writable. Mount an `emptyDir` volume at `/var/spool/meter`.
prepare:
  - kubectl apply -f waterworks.yaml
checks:
  - id: identity
    kind: object
    title: The container runs with the required user and group
    why: A process that escapes from a container as root is also root on the node.
    weight: 25
    items: [1]
    skills: [pod-security]
    resource: deployments.apps
    namespace: waterworks
    name: meter
    conditions:
      - that: runAsUser(object, mainContainer(object, "meter")) == __USER__
        expect: user ID __USER__
      - that: runAsGroup(object, mainContainer(object, "meter")) == __GROUP__
        expect: primary group ID __GROUP__
  - id: capabilities
    kind: object
    title: __CAPABILITY__ is the only capability
    why: The container runtime grants a default set of capabilities, which remains unless it is dropped.
    weight: 25
    items: [2]
    skills: [pod-security]
    resource: deployments.apps
    namespace: waterworks
    name: meter
    conditions:
      - that: mainContainer(object, "meter").?securityContext.?capabilities.?drop.orValue([]).exists(c, c.upperAscii() == "ALL")
        expect: all capabilities dropped
        main: true
        found: mainContainer(object, "meter").?securityContext.?capabilities.?drop.orValue([])
      - that: mainContainer(object, "meter").?securityContext.?capabilities.?add.orValue([]).map(c, c.upperAscii()) == ["__CAPABILITY__"]
        expect: only __CAPABILITY__ added
        main: true
      - that: '!mainContainer(object, "meter").?securityContext.?privileged.orValue(false)'
        expect: no other capabilities
        main: true
        found: '"a privileged container, which has all capabilities"'
  - id: read-only
    kind: object
    title: The root file system is read-only
    why: A writable root file system lets an attacker replace programs or install tools in the container.
    weight: 25
    items: [3]
    skills: [pod-security]
    resource: deployments.apps
    namespace: waterworks
    name: meter
    conditions:
      - that: mainContainer(object, "meter").?securityContext.?readOnlyRootFilesystem.orValue(false)
        expect: a read-only root file system
        found: '"readOnlyRootFilesystem: " + string(mainContainer(object, "meter").?securityContext.?readOnlyRootFilesystem.orValue("not set"))'
  - id: runs
    kind: converge
    title: The Pod keeps running
    why: An application that writes files crashes on a read-only root file system unless it has a writable volume.
    weight: 15
    items: [4]
    skills: [pod-security, volumes]
    kept: true
    resource: deployments.apps
    namespace: waterworks
    name: meter
    within: 45
    hold: 30
    conditions:
      - that: rolloutComplete(object)
        expect: a completed rollout, and a Pod that stays available
        found: describeRollout(object)
  - id: container-kept
    kind: unchanged
    allowRecreate: true
    title: The image and command are unchanged
    why: A security context restricts an application without any change to the application itself.
    weight: 10
    resource: deployments.apps
    namespace: waterworks
    name: meter
    condition:
      that: object.spec.template.spec.containers.map(c, [c.image, c.command, c.?args.orValue([])]) == old.spec.template.spec.containers.map(c, [c.image, c.command, []])
      expect: the original image and command
explanation: |
  `runAsUser` and `runAsGroup` can be set for the Pod or for a container, and the container's value takes precedence.
  `fsGroup` is different: it adds a supplementary group and sets the group of volumes. Capability names have no `CAP_`
  prefix.
