# yaml-language-server: $schema=../../lab.schema.json
id: ts-static-pod-worker
title: Static Pod does not start on a worker node
domain: troubleshooting
competency: Troubleshoot clusters and nodes
skills: [kubelet, static-pods, pod-failures]
pages: [static-pods, kubelet]
docs:
  - {title: Create static Pods, url: https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/}
  - {title: Troubleshooting Clusters, url: https://kubernetes.io/docs/tasks/debug/debug-cluster/}
difficulty: 2
minutes: 6
kubernetes: current
host: __NODE__
hosts: [controlplane]
values:
  node: [node01, node02]
  # The fault and the repairs run in /etc/kubernetes/manifests.
  cause:
    - fault: 'mkdir -p /etc/kubelet.d && sed -i "s,^staticPodPath:.*,staticPodPath: /etc/kubelet.d," /var/lib/kubelet/config.yaml && systemctl restart kubelet'
      repair: 'sudo sed -i "s,^staticPodPath:.*,staticPodPath: /etc/kubernetes/manifests," /var/lib/kubelet/config.yaml && sudo systemctl restart kubelet'
      other_repair: sudo mv foghorn.yaml /etc/kubelet.d/
      finding: The kubelet watches `/etc/kubelet.d`, as set by `staticPodPath` in `/var/lib/kubelet/config.yaml`.
      action: Correct `staticPodPath`, and restart the kubelet
    - fault: 'sed -i "s/^    image:/     image:/" foghorn.yaml'
      repair: 'sudo sed -i "s/^ *image:/    image:/" foghorn.yaml'
      other_repair: 'sudo sed -i "s/^ *image:/    image:/" foghorn.yaml && sudo systemctl restart kubelet'
      finding: The manifest is not valid YAML, because the `image` line is indented too far.
      action: Correct the indentation of the manifest
    - fault: sed -i s/nginx:/ngnix:/ foghorn.yaml
      repair: sudo sed -i s/ngnix:/nginx:/ foghorn.yaml
      other_repair: sudo sed -i s/ngnix:/nginx:/ foghorn.yaml && sudo systemctl restart kubelet
      finding: The image name in the manifest is misspelled, so the image cannot be pulled.
      action: Correct the image in the manifest
    - fault: sed -e s/1.29/1.29-rc0/ -e s/coastal/trial/ foghorn.yaml > foghorn.yaml.orig
      repair: sudo mv foghorn.yaml.orig /root/
      other_repair: sudo rm foghorn.yaml.orig
      finding: The kubelet also loads `foghorn.yaml.orig`, which defines a Pod with the same name and an image that does not exist.
      action: Move the copy out of the directory of manifests
task: |
  **Context**

  The manifest `/etc/kubernetes/manifests/foghorn.yaml` on the node `__NODE__` defines the static Pod `foghorn` in
  namespace `default`. The Pod is not running.

  **Task**

  1. Find and fix the cause, so that the static Pod runs on `__NODE__` with the image `nginx:1.29` and the environment
     variables in `foghorn.yaml`.
  2. Ensure that the Pod also runs after a reboot of the node.

  Do not create the Pod through the API server.
passages:
  1: static-pods#common-mistakes
symptoms:
  - {passage: static-pods#overview, tutorial: node}
hints:
  - items: [1]
    text: Run `kubectl get pods -o wide` on `controlplane`. If there is a mirror Pod, describe it. If there is none, the kubelet has not loaded the manifest.
  - items: [1]
    text: On `__NODE__`, check `journalctl -u kubelet`, the `staticPodPath` in `/var/lib/kubelet/config.yaml`, and every file in that directory.
  - items: [1]
    text: __FINDING__
prepare:
  - >-
    ssh __NODE__ 'cd /etc/kubernetes/manifests &&
    printf "%s\n" "apiVersion: v1" "kind: Pod" "metadata:" "  name: foghorn" "  namespace: default" "spec:" "  containers:"
    "  - name: foghorn" "    image: nginx:1.29" "    env:" "    - name: CHANNEL" "      value: coastal" > foghorn.yaml && __FAULT__'
  - sleep 30
checks:
  - id: runs
    kind: converge
    title: The static Pod is running
    why: Only the kubelet can start a static Pod, and it reports problems with a manifest only in its own log.
    weight: 55
    items: [1]
    skills: [kubelet, static-pods, pod-failures]
    resource: pods
    namespace: default
    name: foghorn-__NODE__
    within: 60
    conditions:
      - that: 'object.metadata.?annotations[?"kubernetes.io/config.source"].orValue("api") == "file"'
        expect: a static Pod
        found: '"a regular Pod created through the API server"'
      - that: hasCondition(object, "Ready")
        expect: a running and ready Pod
        found: object.status.?containerStatuses[?0].?state.?waiting.?reason.orValue("the Pod is not ready")
      - that: object.spec.containers.map(c, shortImage(c.image)) == ["nginx:1.29"]
        expect: the image nginx:1.29
      - that: env(object.spec.containers[0]).exists(e, e.name == "CHANNEL" && e.value == "coastal")
        expect: the environment variable CHANNEL=coastal, as in foghorn.yaml
        found: env(object.spec.containers[0]).map(e, e.name + "=" + e.value)
  - id: not-regular
    kind: absent
    title: The Pod was not created through the API server
    why: A regular Pod depends on the control plane, and is not recreated when it is deleted.
    weight: 5
    resource: pods
    namespace: default
    where: object.metadata.name in ["foghorn", "foghorn-__NODE__"] && !ownedBy(object, "Node") && !has(object.metadata.deletionTimestamp)
    expect: no regular Pod in place of the static Pod
  - id: reboot
    kind: converge
    title: The static Pod runs after a reboot
    why: After a reboot, the kubelet reads its configuration and all manifests again, which undoes a temporary fix.
    weight: 40
    items: [2]
    after: [1]
    skills: [kubelet, static-pods]
    first:
      - ssh __NODE__ reboot
      - sleep 90
    resource: pods
    namespace: default
    name: foghorn-__NODE__
    within: 10
    hold: 0
    conditions:
      - that: 'object.metadata.?annotations[?"kubernetes.io/config.source"].orValue("api") == "file"'
        expect: a static Pod
        found: '"a regular Pod created through the API server"'
      - that: hasCondition(object, "Ready")
        expect: a running and ready Pod
        found: object.status.?containerStatuses[?0].?state.?waiting.?reason.orValue("the Pod is not ready")
exemptions:
  - {proof: findings, scripts: [unit-disabled.sh], reason: The check shows the symptom after a reboot.}
explanation: |
  The kubelet runs static Pods from files, and the API server has only a mirror Pod of each. Editing or deleting the
  mirror Pod has no effect on the static Pod. Keep backups outside `staticPodPath`, because the kubelet skips only
  files whose names start with a dot.
