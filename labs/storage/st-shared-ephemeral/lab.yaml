# yaml-language-server: $schema=../../lab.schema.json
id: st-shared-ephemeral
title: Use emptyDir and projected volumes
domain: storage
competency: Configure volume types, access modes and reclaim policies
skills: [volumes, manifests]
pages: [volumes]
docs:
  - title: Volume Types
    url: https://kubernetes.io/docs/reference/storage/volume-types/
    search: volume types
    section: emptyDir memory configuration example
  - title: Projected Volumes
    url: https://kubernetes.io/docs/concepts/storage/projected-volumes/
    search: projected volumes
    section: 'Example configuration with a secret, a downwardAPI, and a configMap'
difficulty: 1
minutes: 6
kubernetes: current
anywhere: true
namespace: __SPACE__
values:
  space: [brewery, taproom, cellars]
  hops: [saaz, cascade, fuggle]
  scratch: [/scratch, /var/batch]
  limit: [64Mi, 32Mi, 96Mi]
given: [pod.yaml]
task: |
  **Context**

  `~/pod.yaml` defines the Pod `brewer` with the containers `mash` and `tap`.

  **Task**

  Create the Pod in namespace `__SPACE__`, with these changes:

  1. Add a memory-backed ephemeral volume with a size limit of `__LIMIT__`, and mount it at `__SCRATCH__` in both
     containers.
  2. Add a projected volume and mount it at `/etc/brew` in `tap` only. It must contain exactly three files:
     - `recipe.txt`, from the key `recipe.txt` of the ConfigMap `brew`
     - `pin`, from the key `pin` of the Secret `till`
     - `labels`, with the labels of the Pod
  3. Ensure that the Pod is ready.

  Do not change the commands of the containers.
passages:
  1: volumes#overview
  2: volumes#combine-sources-in-one-directory
hints:
  - items: [1]
    text: '`kubectl explain pod.spec.volumes.emptyDir` describes `medium` and `sizeLimit`.'
  - items: [2]
    text: A `projected` volume has a list of `sources`. Use `configMap`, `secret` and `downwardAPI`, each with a list of `items`.
  - items: [2]
    text: 'For the labels, use an item with `path: labels` and `fieldRef: {fieldPath: metadata.labels}`. A projected Secret source uses `name`, not `secretName`.'
prepare:
  - kubectl apply -f before.yaml
checks:
  - id: scratch
    kind: object
    title: Both containers share a size-limited volume in memory
    why: Files in a memory-backed volume count as container memory, so without a limit they can exhaust the memory of the node.
    weight: 30
    items: [1]
    skills: [volumes, manifests]
    resource: pods
    namespace: __SPACE__
    name: brewer
    conditions:
      - that: object.spec.volumes.exists(v, has(v.emptyDir) && v.emptyDir.?medium.orValue("") == "Memory")
        expect: an emptyDir volume backed by memory
        found: object.spec.volumes.filter(v, has(v.emptyDir)).map(v, "emptyDir " + v.name + " backed by disk")
      - that: object.spec.volumes.exists(v, has(v.emptyDir) && has(v.emptyDir.sizeLimit) && quantity(v.emptyDir.sizeLimit).compareTo(quantity("__LIMIT__")) == 0)
        expect: a size limit of __LIMIT__
        main: true
        found: object.spec.volumes.filter(v, has(v.emptyDir)).map(v, v.emptyDir.?sizeLimit.orValue("no limit"))
      - that: >-
          object.spec.volumes.exists(v, has(v.emptyDir) && v.emptyDir.?medium.orValue("") == "Memory" &&
          has(v.emptyDir.sizeLimit) && ["mash", "tap"].all(n, object.spec.containers.exists(c, c.name == n &&
          volumeMounts(c).exists(m, m.name == v.name && m.mountPath == "__SCRATCH__"))))
        expect: the same size-limited, memory-backed volume at __SCRATCH__ in both containers
        main: true
        found: object.spec.containers.map(c, volumeMounts(c).filter(m, cleanPath(m.mountPath) == "__SCRATCH__").map(m, "volume " + m.name)[?0].orValue("no volume") + " in " + c.name)
  - id: projected
    kind: object
    title: The projected volume is mounted in tap only
    why: A compromised container can read all of its mounts, so a Secret should only be mounted where it is needed.
    weight: 20
    items: [2]
    skills: [volumes, manifests]
    resource: pods
    namespace: __SPACE__
    name: brewer
    conditions:
      - that: >-
          object.spec.volumes.exists(v, has(v.projected) && size(v.projected.sources) == 3 &&
          object.spec.containers.exists(c, c.name == "tap" && volumeMounts(c).exists(m, m.name == v.name &&
          m.mountPath == "/etc/brew")))
        expect: a projected volume with 3 sources at /etc/brew in tap
        found: 'object.spec.containers.filter(c, c.name == "tap").map(c, volumeMounts(c)).flatten().filter(m, m.mountPath.startsWith("/etc/brew")).map(m, object.spec.volumes.filter(v, v.name == m.name).map(v, has(v.projected) ? "a projected volume with " + string(size(v.projected.sources)) + " sources" : "the non-projected volume " + v.name).join("") + " at " + m.mountPath)'
      - that: >-
          !object.spec.containers.exists(c, c.name == "mash" && volumeMounts(c).exists(m,
          m.mountPath.startsWith("/etc/brew") || object.spec.volumes.exists(v, v.name == m.name && has(v.projected) &&
          v.projected.sources.exists(s, has(s.configMap) && s.configMap.name == "brew"))))
        expect: no mount of the projected volume or at /etc/brew in mash
        main: true
        found: object.spec.containers.filter(c, c.name == "mash").map(c, c.volumeMounts).flatten().filter(m, !m.mountPath.startsWith("/var/run/secrets")).map(m, "volume " + m.name + " at " + m.mountPath)
  - id: shared
    kind: converge
    title: tap can read the file that mash writes
    why: Containers only share files if they mount the same volume, because two emptyDir volumes are separate directories.
    weight: 5
    items: [1]
    skills: [volumes]
    resource: pods
    namespace: __SPACE__
    name: brewer
    first:
      - sleep 15
      - run: kubectl exec -n __SPACE__ brewer -c tap -- grep -q "batch of __HOPS__" __SCRATCH__/batch.txt
        expect: container tap can read the __SCRATCH__/batch.txt that mash writes
        found: the container is not running, or the file is missing
    conditions:
      - that: object.status.phase == "Running"
        expect: a running Pod
  - id: ready
    kind: converge
    title: The Pod is ready
    why: A Pod is ready only when all of its containers keep running.
    weight: 10
    items: [3]
    after: [1, 2]
    skills: [volumes]
    resource: pods
    namespace: __SPACE__
    name: brewer
    conditions:
      - that: object.status.containerStatuses.all(c, c.ready) && size(object.status.containerStatuses) == 2
        expect: 2 ready containers
        found: 'object.status.containerStatuses.map(c, c.name + (c.ready ? " is ready" : " is not ready"))'
  - id: files
    kind: converge
    title: /etc/brew contains exactly the three files
    why: Without an items list, every key of a ConfigMap or Secret is exposed, including keys that the container does not need.
    weight: 30
    items: [2]
    skills: [volumes]
    resource: pods
    namespace: __SPACE__
    name: brewer
    first:
      - sleep 15
      - run: kubectl exec -n __SPACE__ brewer -c tap -- grep -q "hops=__HOPS__" /etc/brew/recipe.txt
        expect: the key recipe.txt of ConfigMap brew in /etc/brew/recipe.txt
        found: container tap is not running, or the file is missing or has different contents
      - run: kubectl exec -n __SPACE__ brewer -c tap -- grep -q 8105 /etc/brew/pin
        expect: the key pin of Secret till in /etc/brew/pin
        found: the file is missing or has different contents
      - run: kubectl exec -n __SPACE__ brewer -c tap -- grep -q 'cellar="north"' /etc/brew/labels
        expect: the labels of the Pod in /etc/brew/labels
        found: the file is missing or lacks the label cellar=north
      - run: kubectl exec -n __SPACE__ brewer -c tap -- sh -c "test ! -e /etc/brew/price.txt"
        expect: only the key recipe.txt from ConfigMap brew in /etc/brew
        found: the key price.txt is also projected
      - run: kubectl exec -n __SPACE__ brewer -c tap -- sh -c "test ! -e /etc/brew/safe"
        expect: only the key pin from Secret till in /etc/brew
        found: the key safe is also projected
    conditions: &files
      - that: object.spec.volumes.exists(v, has(v.projected) && v.projected.sources.exists(s, has(s.downwardAPI) && s.downwardAPI.?items.orValue([]).exists(i, i.?fieldRef.?fieldPath.orValue("") == "metadata.labels")))
        expect: labels provided by the downward API
        found: '"no downward API item for metadata.labels"'
      - that: object.spec.volumes.filter(v, has(v.projected) && !v.name.startsWith("kube-api-access-")).map(v, v.projected.sources.map(s, s.?configMap.?items.orValue([]) + s.?secret.?items.orValue([]) + s.?downwardAPI.?items.orValue([])).flatten()).flatten().map(i, i.path).sort() == ["labels", "pin", "recipe.txt"]
        expect: the files labels, pin and recipe.txt
        main: true
        found: object.spec.volumes.filter(v, has(v.projected) && !v.name.startsWith("kube-api-access-")).map(v, v.projected.sources.map(s, s.?configMap.?items.orValue([]) + s.?secret.?items.orValue([]) + s.?downwardAPI.?items.orValue([])).flatten()).flatten().map(i, i.path).sort()
    onRealCluster:
      title: The projected volume lists the three files
      resource: pods
      namespace: __SPACE__
      name: brewer
      conditions: *files
  - id: commands
    kind: object
    title: The commands of the containers are unchanged
    why: The commands define which file the containers write and read.
    weight: 5
    kept: true
    resource: pods
    namespace: __SPACE__
    conditions:
      - that: >-
          objects.filter(p, p.metadata.name == "brewer").all(p,
          p.spec.containers.exists(c, c.name == "tap" && commandLine(c) == ["sh", "-c", "sleep 1d"]) &&
          p.spec.containers.exists(c, c.name == "mash" && size(commandLine(c)) == 3 && commandLine(c)[2].startsWith("mkdir -p __SCRATCH__; echo")))
        expect: the original commands from pod.yaml
        found: objects.filter(p, p.metadata.name == "brewer")[0].spec.containers.map(c, c.name + " runs " + commandLine(c).join(" ")).join("; ")
explanation: |
  An `emptyDir` volume exists for as long as its Pod does, and all containers that mount it see the same files. With
  `medium: Memory`, the files count toward the memory usage of the containers, so the volume should have a `sizeLimit`.
