# yaml-language-server: $schema=../../lab.schema.json
id: st-static-pv-pod
title: Create a PersistentVolume, a PVC and a Pod
domain: storage
competency: Configure volume types, access modes and reclaim policies
skills: [persistent-volumes, volumes, access-modes]
pages: [persistent-volumes, access-modes]
docs:
  - title: Persistent Volumes
    url: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
    search: persistent volumes
    section: Persistent Volumes
  - title: Persistent Volumes
    url: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
    search: persistent volumes
    section: PersistentVolumeClaims
  - title: Persistent Volumes
    url: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
    search: persistent volumes
    section: Claims As Volumes
  - {title: Volume Types, url: https://kubernetes.io/docs/reference/storage/volume-types/}
difficulty: 1
minutes: 5
kubernetes: current
namespace: __SPACE__
values:
  space: [granary, mill, silo]
  volume: [grain, barley, oats]
  claim: [grain-claim, sack-claim, bin-claim]
  size: [600Mi, 700Mi, 800Mi]
  mount: [/data, /srv/harvest, /var/mill]
  word: [ground, weighed, counted]
task: |
  **Task**

  1. Create a PersistentVolume named `__VOLUME__` with a capacity of `1Gi`, the access mode `ReadWriteOnce`, the storage
     class name `manual` and the hostPath `/srv/__VOLUME__`. You do not need to create a StorageClass.
  2. Create a PersistentVolumeClaim (PVC) named `__CLAIM__` in namespace `__SPACE__` that requests `__SIZE__` and binds
     to this volume.
  3. Create a Pod named `miller` in namespace `__SPACE__` that uses the image `busybox:1.37` and mounts the PVC at
     `__MOUNT__`. On startup, its container must write the word `__WORD__` to `__MOUNT__/first.txt` and then keep
     running.
passages:
  1: persistent-volumes#overview
  2: persistent-volumes#overview
  3: persistent-volumes#overview
hints:
  - items: [2]
    text: A PVC binds to a volume with a matching class, access mode and capacity. A PVC that omits the class gets the default StorageClass.
  - items: [1]
    text: There is no `kubectl create` subcommand for PersistentVolumes. See `kubectl explain pv.spec` for `capacity`, `accessModes`, `storageClassName` and `hostPath`.
  - items: [3]
    text: 'Use the command `sh -c "echo __WORD__ > __MOUNT__/first.txt; sleep 1d"`, and a volume with `persistentVolumeClaim: {claimName: __CLAIM__}`.'
prepare:
  - kubectl create namespace __SPACE__
checks:
  - id: volume
    kind: object
    title: PersistentVolume __VOLUME__ has the required settings
    why: The capacity, access modes and class determine which PVCs can bind, and the path determines where the data is stored.
    weight: 15
    items: [1]
    skills: [persistent-volumes, access-modes]
    resource: persistentvolumes
    name: __VOLUME__
    conditions:
      - that: quantity(object.spec.capacity.storage).compareTo(quantity("1Gi")) == 0
        expect: a capacity of 1Gi
        main: true
        found: object.spec.capacity.storage
      - that: object.spec.accessModes == ["ReadWriteOnce"]
        expect: the access mode ReadWriteOnce
        main: true
      - that: object.spec.storageClassName == "manual"
        expect: StorageClass manual
        main: true
        found: 'object.spec.?storageClassName.orValue("") == "" ? "no StorageClass" : "StorageClass " + object.spec.storageClassName'
      - that: cleanPath(object.spec.?hostPath.?path.orValue("")) == "/srv/__VOLUME__"
        expect: the hostPath /srv/__VOLUME__
        main: true
        found: object.spec.?hostPath.?path.orValue("no hostPath")
  - id: bound
    kind: converge
    title: PVC __CLAIM__ is bound to __VOLUME__
    why: A PVC with the default StorageClass gets a dynamically provisioned volume, so its data ends up in a different place.
    weight: 35
    items: [2]
    after: [1]
    skills: [persistent-volumes, access-modes]
    resource: persistentvolumeclaims
    namespace: __SPACE__
    name: __CLAIM__
    conditions:
      - that: object.status.phase == "Bound"
        expect: status Bound
      - that: object.spec.volumeName == "__VOLUME__"
        expect: PersistentVolume __VOLUME__
        main: true
        found: 'object.spec.?volumeName.orValue("") == "" ? "no PersistentVolume" : "PersistentVolume " + object.spec.volumeName'
      - that: quantity(object.spec.resources.requests.storage).compareTo(quantity("__SIZE__")) == 0
        expect: a request of __SIZE__
        found: object.spec.resources.requests.storage
  - id: pod
    kind: converge
    title: Pod miller is running with the PVC
    why: A container can only use a PVC that is both listed in the volumes of the Pod and mounted in the container.
    weight: 30
    items: [3]
    after: [1, 2]
    skills: [volumes]
    resource: pods
    namespace: __SPACE__
    name: miller
    first:
      - sleep 620
    within: 60
    conditions:
      - that: object.status.phase == "Running" && hasCondition(object, "Ready")
        expect: a Pod that is Running and ready
        found: object.status.phase + " and not ready"
      - that: >-
          mounts(object).exists(m, m.container == mainContainer(object, "busybox").name && m.volume.claimName == "__CLAIM__" &&
          m.mountPath == "__MOUNT__" && !m.readOnly)
        expect: PVC __CLAIM__ mounted read-write at __MOUNT__
        main: true
        found: describeMounts(object)
      - that: shortImage(mainContainer(object, "busybox").image) == "busybox:1.37"
        expect: the image busybox:1.37
        found: mainContainer(object, "busybox").image
      # An exit code of 128 or more means that the container was stopped from outside.
      - that: >-
          !containerStatuses(object).exists(c, c.?lastState.?terminated.hasValue() &&
          c.lastState.terminated.exitCode < 128 &&
          timestamp(c.lastState.terminated.finishedAt) - timestamp(c.lastState.terminated.startedAt) <= duration("10m"))
        expect: a container that keeps running
        found: '"its command exits within ten minutes, and the container is restarted"'
  - id: written
    kind: converge
    title: The container writes first.txt on startup
    why: Only files that are written below the mount path are stored on the volume and outlive the container.
    weight: 20
    items: [3]
    after: [1, 2]
    skills: [volumes]
    resource: pods
    namespace: __SPACE__
    name: miller
    first:
      - sleep 20
      - run: kubectl exec -n __SPACE__ miller -- grep -qw __WORD__ __MOUNT__/first.txt
        expect: a running Pod miller with the word __WORD__ in __MOUNT__/first.txt
        found: the Pod is not running, or the file is missing or lacks the word
      - run: >-
          ssh controlplane 'kubectl exec -n __SPACE__ miller -- rm __MOUNT__/first.txt;
          kubectl get pod miller -n __SPACE__ -o json | jq "del(.spec.ephemeralContainers)" | kubectl replace --force --grace-period=0 -f -'
        expect: a Pod miller that can be recreated
        found: the Pod cannot be recreated
      - sleep 30
      - run: kubectl exec -n __SPACE__ miller -- grep -qw __WORD__ __MOUNT__/first.txt
        expect: a container that writes the word __WORD__ to __MOUNT__/first.txt on startup
        found: a new container does not write the file
    conditions:
      - that: volumes(object).exists(v, v.claimName == "__CLAIM__")
        expect: a volume that uses PVC __CLAIM__
        found: volumes(object).filter(v, has(v.persistentVolumeClaim)).map(v, "PVC " + v.persistentVolumeClaim.claimName)
      - that: >-
          (commandLine(mainContainer(object, "busybox")) +
          mainContainer(object, "busybox").?lifecycle.?postStart.?exec.?command.orValue([]) +
          env(mainContainer(object, "busybox")).map(e, e.value)).exists(w, w.contains("__WORD__"))
        expect: a container that writes the word __WORD__ on startup
        main: true
        found: '"the command [" + commandLine(mainContainer(object, "busybox")).join(" ") + "]"'
explanation: |
  With static provisioning, `storageClassName` only has to match between the PVC and the PersistentVolume. A PVC that
  requests more than the capacity of a volume cannot bind to it, and one that requests less gets the whole volume.
  A `hostPath` volume is only for tests, because a Pod on another node would not find its data.
