kind: tutorial
id: storage
order: 9
title: Persistent storage
summary: Keep data after a Pod is deleted, with PersistentVolumeClaims, PersistentVolumes, and StorageClasses.
minutes: 15
kubernetes: current
skills: [persistent-volumes, storage-classes, volumes, reclaim-policies, access-modes]
terms: [Access mode, PersistentVolume, PersistentVolumeClaim, Provisioner, Reclaim policy, StorageClass]
drills: [dr-pvc-bind, dr-pv-reclaim, dr-pvc-expand, dr-edit-emptydir]
lab: st-static-pv-pod
test: [gen-storage/static]
testChoices: [hostPath, mount]
movedSteps: {rewrite: survive}
cleanup:
  - kubectl delete pod notebook archiver --ignore-not-found --wait=false
  - kubectl delete pvc notes photos archive --ignore-not-found --wait=false
  - kubectl delete pv photos vault --ignore-not-found --wait=false
steps:
  - id: write
    title: Write a file in a container
    text: >-
      This tutorial started a Pod named `notebook`, which has no storage of its own. Give it a few seconds to start, and
      then create a file in its container.
    given: [tutorial/scratch.yaml]
    prepare: [kubectl apply -f tutorial/scratch.yaml]
    solution: kubectl exec notebook -- sh -c 'echo Buy milk | tee /mnt/todo'
    output: ['^Buy milk$']
    explanation: >-
      `tee` printed the text and wrote it to `/mnt/todo`. The file is in the container's own file system, which starts as
      a fresh copy of the image.
  - id: lose
    title: Recreate the Pod
    text: Recreate the Pod from `tutorial/scratch.yaml`, wait a few seconds, and print `/mnt/todo`.
    prediction:
      question: Will the file still be there?
      choices:
        - text: 'Yes, the Pod has the same name'
          feedback: The new Pod has a new container, which starts from the image.
        - {text: 'No, it is lost', output: 'No such file'}
    hints:
      - Use `kubectl replace --force -f`, and then run `cat` with `kubectl exec`.
    solution: |-
      kubectl replace --force -f tutorial/scratch.yaml
      kubectl exec notebook -- cat /mnt/todo
    output: ['/mnt/todo: No such file']
    explanation: >-
      The file is gone. A container's files are lost whenever it is restarted or replaced. Data that must last belongs on a
      PersistentVolume (PV), a piece of storage that exists independently of any Pod.
  - id: class
    title: List the StorageClasses
    text: A StorageClass describes a kind of storage that the cluster can create on demand. `sc` is its short name.
    solution: kubectl get sc
    output: ['^local-path ']
    explanation: >-
      The PROVISIONER is the program that creates the volumes. For `local-path`, each is a directory on a node. You
      will see the effects of `Delete` and `WaitForFirstConsumer` next. This class is the default.
  - id: manifest
    title: Describe the storage that you need
    text: You request storage with a PersistentVolumeClaim (PVC). There is no `kubectl create` command for it, so read this manifest.
    given: [tutorial/pvc.yaml]
    solution: cat tutorial/pvc.yaml
    output: ['^kind: PersistentVolumeClaim']
    explanation: >-
      The PVC requests 1 GiB. The access mode `ReadWriteOnce` means that one node at a time can mount the volume for
      reading and writing. The PVC has no `storageClassName`, so it gets the default class.
  - id: claim
    title: Create the PVC
    text: Create the PVC from `tutorial/pvc.yaml`, and list the PVCs. The short name of the type is `pvc`.
    hints:
      - Use `kubectl apply -f` and `kubectl get`.
    solution: |-
      kubectl apply -f tutorial/pvc.yaml
      kubectl get pvc notes
    output: ['^notes +Pending']
    explanation: >-
      The PVC is `Pending`, and its VOLUME column is empty. This is not an error. With `WaitForFirstConsumer`, the
      volume is created only when a Pod uses the PVC, so that it can be placed on that Pod's node. To create an object
      in another namespace, add `-n` to `kubectl apply`.
  - id: mount
    title: Use the PVC in a Pod
    live: components
    text: This version of the Pod uses the PVC. Read its manifest, and recreate the Pod.
    given: [tutorial/notebook.yaml]
    solution: |-
      cat tutorial/notebook.yaml
      kubectl replace --force -f tutorial/notebook.yaml
    eventually: [running]
    checks:
      - kind: object
        resource: pods
        namespace: default
        name: notebook
        conditions:
          - {that: 'volumes(object).exists(v, v.claimName == "notes")', expect: mounted}
          - &running {that: 'object.status.phase == "Running"', expect: running}
    scrollUp: true
    explanation: >-
      `volumes` refers to the PVC, and names the volume `data`. `volumeMounts` makes that volume appear in the container
      at `/mnt`. A Pod never refers to a PV directly, so the same manifest works with any kind of storage.
  - id: bound
    title: The PVC is bound
    text: List the PersistentVolumes (`pv`).
    hints:
      - Use `kubectl get` with the short name.
    solution: kubectl get pv
    output: ['Bound +default/notes']
    explanation: >-
      The provisioner created a PV of `1Gi` with a generated name. This is called dynamic provisioning. The STATUS is
      `Bound`, and CLAIM is `default/notes`: a PV belongs to exactly one PVC. PVCs are in a namespace, but PVs are not.
    diagram: |
      Pod ──> PVC ──> PV ──> /opt/local-path-provisioner
               │      ^
               └─> StorageClass
  - id: survive
    title: Write, and recreate the Pod again
    text: >-
      Create the file again, now that `/mnt` is on the volume. Then recreate the Pod from `tutorial/notebook.yaml`, wait
      a few seconds, and print `/mnt/todo`.
    prediction:
      question: Will the file still be there this time?
      choices:
        - {text: 'Yes, it is kept', output: '^Buy milk$'}
        - text: 'No, it is lost again'
          feedback: The file is on the volume now, not in the container.
    hints:
      - >-
        Write with `kubectl exec notebook -- sh -c 'echo Buy milk > /mnt/todo'`. Use `kubectl replace --force -f`, and
        then run `cat` with `kubectl exec`.
    solution: |-
      kubectl exec notebook -- sh -c 'echo Buy milk > /mnt/todo'
      kubectl replace --force -f tutorial/notebook.yaml
      kubectl exec notebook -- cat /mnt/todo
    output: ['^Buy milk$']
    explanation: >-
      The file is still there. Deleting a Pod does not delete its PVC, so the new Pod mounted the same volume. Only the
      files below the mount path are persistent. A container can also write at startup, and then keep running with
      `sleep`: `command: [sh, -c, 'echo hi > /mnt/todo; sleep 3600']`.
  - id: reclaim
    title: Delete the PVC
    live: components
    text: >-
      Delete the Pod `notebook` and the PVC `notes`, in this order, because a PVC is not removed while a Pod uses it.
    prediction:
      question: What will happen to the PV?
      verify: kubectl get pv
      choices:
        - text: It keeps the data
          feedback: That requires the reclaim policy `Retain`.
        - text: Another PVC can use it
          feedback: A used PV is not offered to other PVCs automatically.
        - {text: It is deleted, output: '(?<![^])(?![^]*default/notes)(No resources|NAME)'}
    hints:
      - Use `kubectl delete` twice.
    solution: |-
      kubectl delete pod notebook
      kubectl delete pvc notes
    eventually: [reclaimed]
    checks:
      - kind: object
        resource: persistentvolumeclaims
        namespace: default
        conditions:
          - {that: 'objects.all(c, c.metadata.name != "notes")', expect: deleted}
      - kind: object
        resource: persistentvolumes
        conditions:
          - that: 'objects.all(v, v.spec.?claimRef.?name.orValue("") != "notes" || v.spec.persistentVolumeReclaimPolicy != "Delete")'
            expect: reclaimed
    explanation: >-
      The PV and its data were deleted too (run `kubectl get pv`), because its reclaim policy was `Delete`. With the policy
      `Retain`, the PV would keep its data, and have the status `Released` until an administrator cleans it up.
  - id: static
    title: A PV that an administrator creates
    text: >-
      You can also create a PV yourself. This tutorial created a PV and a PVC, both named `photos`. Read their manifests
      first.
    prediction:
      question: Have the two been bound?
      choices:
        - text: 'Yes, they match'
          feedback: Equal names do not matter, and the access modes differ.
        - {text: 'No, something differs', output: '^photos +Pending'}
    given: [tutorial/photos-pv.yaml, tutorial/photos-pvc.yaml]
    prepare:
      - kubectl apply -f tutorial/photos-pv.yaml -f tutorial/photos-pvc.yaml
    solution: |-
      cat tutorial/photos-pvc.yaml tutorial/photos-pv.yaml
      kubectl get pvc photos
    output: ['^photos +(Pending|Bound)']
    explanation: >-
      The PVC is `Pending`. It needs a PV with the same class, enough capacity, and its access mode, which is
      ReadWriteMany (several nodes). This PV, a directory on a node (`hostPath`), offers only `ReadWriteOnce`.
      `ReadOnlyMany` also allows several nodes, and `ReadWriteOncePod` allows a single Pod.
  - id: mode
    title: Match the access mode
    text: >-
      Change the PVC `photos` in `tutorial/photos-pvc.yaml`, so that it binds to the PV, which offers `ReadWriteOnce`.
      The access mode of a PVC is immutable.
    hints:
      - Edit `tutorial/photos-pvc.yaml`, and use `kubectl replace --force -f`.
    solution: |-
      vim tutorial/photos-pvc.yaml
      kubectl replace --force -f tutorial/photos-pvc.yaml
    edit: |2-
      -  accessModes: [ReadWriteMany]
      +  accessModes: [ReadWriteOnce]
    wrong:
      volume: >-
        kubectl patch pv photos -p '{"spec": {"accessModes": ["ReadWriteMany"]}}'
    checks:
      - kind: object
        resource: persistentvolumeclaims
        namespace: default
        name: photos
        conditions:
          - {that: 'object.spec.accessModes == ["ReadWriteOnce"] && object.status.phase == "Bound" && object.spec.volumeName == "photos"', expect: photos}
    explanation: >-
      The PVC is `Bound`. This is called static provisioning. The PV has `persistentVolumeReclaimPolicy: Retain`, so its
      data would survive the deletion of the PVC. You can change this field on an existing PV.
  - id: challenge
    title: 'Your turn: provide storage for a Pod'
    text: >-
      The new Pod `archiver` is `Pending`, because the PVC that it uses does not exist. Create a PV named `vault` with
      `2Gi` and the host path `/srv/vault`. Then create the PVC, so that it binds to this PV. Start from an example:
      search Docs or kubernetes.io for `hostPath PersistentVolume`.
    given: [tutorial/archiver.yaml]
    prepare:
      - kubectl apply -f tutorial/archiver.yaml
      - ssh base 'rm -f /home/candidate/tutorial/{pvc,photos-pv,photos-pvc,vault}.yaml'
    challenge: true
    hints:
      - >-
        On kubernetes.io, the section is "Create a PersistentVolume", and the next one has the PVC. Paste both into a
        new file. `kubectl describe pod archiver` names the PVC.
    solution: |-
      vim tutorial/vault.yaml
      kubectl apply -f tutorial/vault.yaml
    edit: |2-
      +apiVersion: v1
      +kind: PersistentVolume
      +metadata: {name: vault}
      +spec:
      +  storageClassName: manual
      +  capacity: {storage: 2Gi}
      +  accessModes: [ReadWriteOnce]
      +  hostPath: {path: /srv/vault}
      +---
      +apiVersion: v1
      +kind: PersistentVolumeClaim
      +metadata: {name: archive}
      +spec:
      +  storageClassName: manual
      +  accessModes: [ReadWriteOnce]
      +  resources: {requests: {storage: 2Gi}}
    also:
      no-class: |-
        echo '{"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "vault"}, "spec": {"capacity": {"storage": "2048Mi"}, "accessModes": ["ReadWriteOnce"], "hostPath": {"path": "/srv/vault"}}}' | kubectl apply -f -
        echo '{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "archive"}, "spec": {"storageClassName": "", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}' | kubectl apply -f -
    wrong:
      default-class: |-
        echo '{"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "vault"}, "spec": {"storageClassName": "manual", "capacity": {"storage": "2Gi"}, "accessModes": ["ReadWriteOnce"], "hostPath": {"path": "/srv/vault"}}}' | kubectl apply -f -
        echo '{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "archive"}, "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}' | kubectl apply -f -
      size: |-
        echo '{"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "vault"}, "spec": {"storageClassName": "manual", "capacity": {"storage": "10Gi"}, "accessModes": ["ReadWriteOnce"], "hostPath": {"path": "/srv/vault"}}}' | kubectl apply -f -
        echo '{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "archive"}, "spec": {"storageClassName": "manual", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}' | kubectl apply -f -
    eventually: [running]
    checks:
      - kind: object
        resource: persistentvolumes
        name: vault
        conditions:
          - that: >-
              quantity(object.spec.capacity.storage).compareTo(quantity("2Gi")) == 0 &&
              object.spec.?hostPath.?path.orValue("").matches("^/srv/vault/?$")
            expect: vault
      - kind: object
        resource: persistentvolumeclaims
        namespace: default
        name: archive
        conditions:
          - {that: 'object.spec.?volumeName.orValue("") == "vault"', expect: archive}
      - kind: object
        resource: pods
        namespace: default
        name: archiver
        conditions: [*running]
    explanation: >-
      The PVC is bound and the Pod is running. When a Pod waits for storage, follow the chain from the Pod to its PVC,
      and from there to the StorageClass or PV. `kubectl describe pvc` shows why a PVC is not bound. The official page
      is "Persistent Volumes" on kubernetes.io.
expectations:
  mounted: Pod notebook uses the PVC notes
  running: the Pod is running (this takes a few seconds)
  deleted: the PVC notes is deleted
  reclaimed: the PV is deleted (this takes a few seconds)
  archive: the PVC that the Pod uses, bound to the PV vault
  photos: the PVC photos with the access mode of the PV, and bound to it
  vault: PV vault with 2Gi and the host path /srv/vault
