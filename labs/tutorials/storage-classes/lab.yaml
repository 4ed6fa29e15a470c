kind: tutorial
id: storage-classes
order: 10
title: StorageClasses
summary: Write a default StorageClass for a CSI driver, expand a PVC, and bind a retained volume again.
minutes: 15
kubernetes: current
profile: standard
skills: [storage-classes, reclaim-policies, persistent-volumes]
terms: [Annotation, Binding mode, Container Storage Interface, CSINode]
drills: [dr-storageclass-default, dr-pvc-expand, dr-pv-release]
lab: gen-storage/class
test: [gen-storage/class]
testChoices: [default, claim, expansion, retain]
movedSteps: {nodes: example}
prepare:
  - kubectl apply -f driver.yaml
  - settle
steps:
  - id: drivers
    title: List the CSI drivers
    text: >-
      A storage system connects to Kubernetes through a Container Storage Interface (CSI) driver. This temporary cluster
      has one.
    solution: kubectl get csidrivers
    output: ['disk\.csi\.example\.com']
    explanation: >-
      The driver is named `disk.csi.example.com`. It runs in Pods, which create volumes and mount them on nodes. A
      CSINode object lists the drivers of its node. The provisioner of the class `local-path` is not a CSI driver, so it
      is not listed.
  - id: example
    title: Read a StorageClass
    text: kubectl cannot generate a StorageClass, so you start from an example.
    given: [tutorial/class.yaml]
    solution: cat tutorial/class.yaml
    output: ['^kind: StorageClass']
    explanation: >-
      A StorageClass has no `spec`. `provisioner` names the driver, and `reclaimPolicy` is copied to each new PV. With
      the default `volumeBindingMode`, `Immediate`, a volume is created without waiting for a Pod.
  - id: class
    title: Write a StorageClass
    text: >-
      Adapt `tutorial/class.yaml` to create the class `durable` for the CSI driver. Its volumes must keep their data
      when their PVC is deleted. Leave the other fields as they are.
    hints:
      - Set the name, the provisioner `disk.csi.example.com` and the policy `Retain`. Then apply the file.
    solution: |-
      vim tutorial/class.yaml
      kubectl apply -f tutorial/class.yaml
    edit: |2-
      -  name: example
      -provisioner: example.com/driver
      -reclaimPolicy: Delete
      +  name: durable
      +provisioner: disk.csi.example.com
      +reclaimPolicy: Retain
    remove: kubectl delete sc durable
    wrong:
      policy: |-
        sed 's/name: example/name: durable/; s,example.com/driver,disk.csi.example.com,' tutorial/class.yaml | kubectl apply -f -
    checks:
      - kind: object
        resource: storageclasses.storage.k8s.io
        name: durable
        conditions:
          - {that: 'object.provisioner == "disk.csi.example.com"', expect: durable}
          - {that: 'object.reclaimPolicy == "Retain"', expect: retain}
          - that: >-
              object.volumeBindingMode == "WaitForFirstConsumer" && !object.?allowVolumeExpansion.orValue(false)
            expect: others
    explanation: >-
      The API server does not check that the provisioner exists. The provisioner, the reclaim policy and the binding
      mode are immutable, so correct a mistake with `kubectl replace --force -f`.
  - id: default
    title: Make it the default
    text: An annotation is a note on an object. This one marks the default class.
    prediction:
      question: What happens to the annotation of local-path?
      verify: kubectl describe sc local-path
      choices:
        - text: It is removed
          feedback: Marking one class does not change another.
        - {text: It stays, output: 'IsDefaultClass: +Yes'}
    solution: kubectl annotate sc durable storageclass.kubernetes.io/is-default-class=true
    checks:
      - kind: object
        resource: storageclasses.storage.k8s.io
        name: durable
        conditions:
          - that: >-
              object.metadata.?annotations[?"storageclass.kubernetes.io/is-default-class"].orValue("") == "true"
            expect: marked
    explanation: >-
      Both classes are marked now, as `IsDefaultClass` in `kubectl describe sc` shows. A PVC that omits
      `storageClassName` gets the newest of them.
  - id: single
    title: Keep only one default
    text: >-
      Set the same annotation to `false` on `local-path`. Changing an existing value requires `--overwrite`.
    hints:
      - Recall the previous command, and change the class and the value.
    solution: kubectl annotate sc local-path storageclass.kubernetes.io/is-default-class=false --overwrite
    also:
      removed: kubectl annotate sc local-path storageclass.kubernetes.io/is-default-class-
    checks:
      - kind: object
        resource: storageclasses.storage.k8s.io
        conditions:
          - that: >-
              objects.filter(c, c.metadata.?annotations[?"storageclass.kubernetes.io/is-default-class"].orValue("") ==
              "true").map(c, c.metadata.name) == ["durable"]
            expect: single
    explanation: >-
      `durable` is the only default. PVCs that already have a class keep it, and a new PVC can still name `local-path`.
  - id: provision
    title: Provision a volume
    text: >-
      This file has a PVC without a class, and a Pod that mounts it at `/mnt`. Apply it, wait a few seconds, and write
      to the volume.
    given: [tutorial/diary.yaml]
    solution: |-
      kubectl apply -f tutorial/diary.yaml
      kubectl exec diary -- sh -c 'echo Day one | tee /mnt/entry'
    output: ['^Day one$']
    explanation: >-
      The PVC got the default class, and the driver created a volume of `1Gi`. `kubectl get pv` shows its class,
      `durable`, and its reclaim policy, `Retain`.
  - id: larger
    title: Request more space
    text: To expand a volume, raise the request of its PVC.
    prediction:
      question: Will the request be accepted?
      choices:
        - text: 'Yes, the PVC is bound'
          feedback: Its class must also allow expansion.
        - {text: 'No, it is rejected', output: Forbidden}
    solution: >-
      kubectl patch pvc diary -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'
    output: ['must support resize']
    explanation: >-
      The API server rejected the change. It accepts a larger request only for a bound PVC whose class has
      `allowVolumeExpansion: true`.
  - id: expand
    title: Allow expansion
    text: >-
      Allow expansion in the class `durable`. This field is mutable. Then raise the request of the PVC `diary` to `2Gi`.
    hints:
      - Change `allowVolumeExpansion` with `kubectl edit sc durable`, and repeat the patch.
    solution: |-
      kubectl edit sc durable
      kubectl patch pvc diary -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'
    edit: |2-
      -allowVolumeExpansion: false
      +allowVolumeExpansion: true
    checks:
      - kind: object
        resource: persistentvolumeclaims
        namespace: default
        name: diary
        conditions:
          - {that: 'quantity(object.spec.resources.requests.storage) == quantity("2Gi")', expect: expanded}
    explanation: >-
      The request is accepted. The driver's resizer would now grow the volume. This cluster has none, so `kubectl get
      pvc` still shows the capacity `1Gi`. A volume that has grown cannot shrink.
  - id: release
    title: Delete the PVC
    text: Delete the Pod and the PVC, both named `diary`. Then list the PVs.
    prediction:
      question: Which status will the PV have?
      choices:
        - text: Available
          feedback: A retained PV is not offered to other PVCs automatically.
        - {text: Released, output: Released}
    hints:
      - Use `kubectl delete` for the Pod first, and then `kubectl get pv`.
    solution: |-
      kubectl delete pod,pvc diary
      kubectl get pv
    output: ['Released +default/diary']
    explanation: >-
      The PV is `Released`, and keeps its data. Its `claimRef` still has the unique ID (UID) of the deleted PVC, so not
      even a new PVC with the same name can bind to it.
  - id: available
    title: Make the PV available
    text: >-
      In a patch, `null` removes a field. `$(...)` inserts the output of a command, here the name of the only PV.
    solution: >-
      kubectl patch $(kubectl get pv -o name) -p '{"spec":{"claimRef":null}}'
    checks:
      - kind: object
        resource: persistentvolumes
        conditions:
          - {that: 'objects.exists(v, v.status.phase == "Available")', expect: available}
    explanation: >-
      The PV is `Available`, so a matching PVC in any namespace can bind to it and read its data. You can also delete
      the `claimRef` block with `kubectl edit pv`.
  - id: rebind
    title: Bind the PV again
    text: >-
      Create the PVC and the Pod from `tutorial/diary.yaml` again. Wait a few seconds, and print `/mnt/entry`.
    hints:
      - Use `kubectl apply -f`, and then run `cat` with `kubectl exec`.
    given: [tutorial/diary.yaml]
    solution: |-
      kubectl apply -f tutorial/diary.yaml
      kubectl exec diary -- cat /mnt/entry
    output: ['^Day one$']
    explanation: >-
      The data is back, because the new PVC matched the available PV. To be sure of getting one particular PV, put its
      name in the PVC's `spec.volumeName`.
  - id: challenge
    title: 'Your turn: replace the default class'
    text: >-
      Create a class named `scratch` with the provisioner of `local-path`. Its volumes must be created only when a Pod
      needs them, and be deleted with their PVCs. Make it the only default class. Start from an example: search Docs or
      kubernetes.io for `storage classes`.
    prepare:
      - ssh base 'rm -f /home/candidate/tutorial/{class,scratch-class}.yaml'
    challenge: true
    hints:
      - >-
        Paste the first example of the page "Storage Classes" into a new file, and delete the fields that you do not
        need. `kubectl get sc` shows the provisioner and the current default.
    solution: |-
      vim tutorial/scratch-class.yaml
      kubectl apply -f tutorial/scratch-class.yaml
      kubectl annotate sc durable storageclass.kubernetes.io/is-default-class-
    edit: |2-
      +apiVersion: storage.k8s.io/v1
      +kind: StorageClass
      +metadata:
      +  name: scratch
      +  annotations:
      +    storageclass.kubernetes.io/is-default-class: "true"
      +provisioner: rancher.io/local-path
      +reclaimPolicy: Delete
      +volumeBindingMode: WaitForFirstConsumer
    remove: kubectl delete sc scratch
    also:
      annotate: |-
        echo '{"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "scratch"}, "provisioner": "rancher.io/local-path", "volumeBindingMode": "WaitForFirstConsumer"}' | kubectl apply -f -
        kubectl annotate sc durable storageclass.kubernetes.io/is-default-class=false --overwrite
        kubectl annotate sc scratch storageclass.kubernetes.io/is-default-class=true
    wrong:
      two-defaults: |-
        echo '{"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "scratch"}, "provisioner": "rancher.io/local-path", "volumeBindingMode": "WaitForFirstConsumer"}' | kubectl apply -f -
        kubectl annotate sc scratch storageclass.kubernetes.io/is-default-class=true
      immediate: |-
        echo '{"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "scratch"}, "provisioner": "rancher.io/local-path"}' | kubectl apply -f -
        kubectl annotate sc durable storageclass.kubernetes.io/is-default-class-
        kubectl annotate sc scratch storageclass.kubernetes.io/is-default-class=true
      policy-of-example: |-
        echo '{"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "scratch"}, "provisioner": "rancher.io/local-path", "volumeBindingMode": "WaitForFirstConsumer", "reclaimPolicy": "Retain"}' | kubectl apply -f -
        kubectl annotate sc durable storageclass.kubernetes.io/is-default-class-
        kubectl annotate sc scratch storageclass.kubernetes.io/is-default-class=true
    checks:
      - kind: object
        resource: storageclasses.storage.k8s.io
        name: scratch
        conditions:
          - {that: 'object.provisioner == "rancher.io/local-path"', expect: scratch}
          - {that: 'object.volumeBindingMode == "WaitForFirstConsumer" && object.reclaimPolicy == "Delete"', expect: lifecycle}
      - kind: object
        resource: storageclasses.storage.k8s.io
        conditions:
          - that: >-
              objects.filter(c, c.metadata.?annotations[?"storageclass.kubernetes.io/is-default-class"].orValue("") ==
              "true").map(c, c.metadata.name) == ["scratch"]
            expect: replaced
    explanation: >-
      A class decides which provisioner creates a volume, when it does so, and whether the volume outlives its PVC. The
      official page is "Storage Classes" on kubernetes.io.
expectations:
  durable: StorageClass durable with the CSI driver as its provisioner
  retain: a reclaim policy that keeps the data
  others: the binding mode and the expansion setting of the example
  marked: durable is marked as a default class
  single: durable is the only default class
  expanded: PVC diary requests 2Gi
  available: the PV is Available
  scratch: StorageClass scratch with the provisioner of local-path
  lifecycle: volumes that wait for a Pod, and are deleted with their PVCs
  replaced: scratch is the only default class
