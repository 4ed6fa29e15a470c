kind: tutorial
id: upgrade
order: 27
title: Upgrade a cluster
summary: Upgrade the control plane and a worker node to the next minor version with kubeadm.
minutes: 15
kubernetes: current
profile: old
skills: [cluster-upgrade, node-maintenance]
drills: [dr-apt-newest, dr-upgrade-plan, dr-apt-hold, dr-cordon-drain, dr-uncordon, dr-apt-install, dr-upgrade-node]
lab: gen-cluster/upgrade
test: [gen-cluster/upgrade]
testChoices: [minor, control-plane, worker, local-data]
prepare:
  - kubectl create deployment shop --image=nginx --replicas=2
steps:
  - id: versions
    title: Check the versions
    text: >-
      This temporary cluster is one minor version behind. A version has the form MAJOR.MINOR.PATCH. Find the version of
      each node.
    hints:
      - >-
        `kubectl get nodes` has a VERSION column.
    solution: kubectl get nodes
    output: ['^node01 .*v1\.']
    explanation: >-
      You upgrade one minor version at a time. A kubelet may be up to three minor versions older than the API server,
      but never newer, so the control plane goes first. Every node follows the same sequence.
    diagram: |
      apt: kubeadm ─> kubeadm upgrade ─> drain
        ─> apt: kubelet ─> restart ─> uncordon
  - id: repository
    title: Switch the package repository
    text: >-
      Each minor version has its own package repository. Log in to controlplane, and change the version in its address
      from `v__K8S_PREVIOUS_MINOR__` to `v__K8S_MINOR__`.
    host: any
    solution: |-
      ssh controlplane
      sudo vim /etc/apt/sources.list.d/kubernetes.list
    edit: |-
      -deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] https://pkgs.k8s.io/core:/stable:/v__K8S_PREVIOUS_MINOR__/deb/ /
      +deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] https://pkgs.k8s.io/core:/stable:/v__K8S_MINOR__/deb/ /
    checks:
      - kind: host
        host: controlplane
        conditions:
          - that: >-
              host.files["/etc/apt/sources.list.d/kubernetes.list"].text.contains("v__K8S_MINOR__/")
            expect: repository
    explanation: >-
      Without this change, apt finds only patch releases of the old minor version. The file is on each node, so you will
      change it on node01 too.
  - id: available
    title: List the available versions
    text: >-
      `apt-get update` downloads the repository's package list, and `apt-cache madison` shows the versions of a package.
    host: controlplane
    solution: |-
      sudo apt-get update
      apt-cache madison kubeadm
    output: ['kubeadm \| +__K8S_LATEST__']
    explanation: >-
      The latest version is in the first line, and you will upgrade to it. The suffix `-1.1` is the revision of the
      package. A task can name a version that is not the latest, so install with
      `PACKAGE=VERSION`.
  - id: held
    title: Try to upgrade kubeadm
    text: >-
      kubeadm performs the upgrade, so it needs the new version first. The package was held when the cluster was
      installed.
    prediction:
      question: What will apt do?
      choices:
        - text: Install the new version
          feedback: With `-y`, a hold also blocks a version that you name.
        - {text: Refuse, output: 'Held packages were changed'}
    host: controlplane
    solution: sudo apt-get install -y kubeadm=__K8S_LATEST__-1.1
    output: ['Held packages were changed|kubeadm is already the newest|Setting up kubeadm']
    explanation: >-
      apt refused to change a held package. `apt-mark unhold` releases the hold. Alternatively, `apt-get install`
      accepts `--allow-change-held-packages`. In both cases, hold the package again afterward.
  - id: kubeadm
    title: Upgrade kubeadm
    text: Upgrade the package `kubeadm` to the latest version, and ensure that it is held afterward.
    host: controlplane
    hints:
      - Run `sudo apt-mark unhold kubeadm`, repeat the installation, and then run `sudo apt-mark hold kubeadm`.
    solution: |-
      sudo apt-mark unhold kubeadm
      sudo apt-get install -y kubeadm=__K8S_LATEST__-1.1
      sudo apt-mark hold kubeadm
    wrong:
      not-held: |-
        sudo apt-mark unhold kubeadm
        sudo apt-get install -y kubeadm
    checks:
      - kind: host
        host: controlplane
        conditions:
          - {that: '["kubeadm"].all(p, host.packages[p].version.startsWith("__K8S_LATEST__-"))', expect: kubeadm}
          - {that: '["kubeadm"].all(p, host.packages[p].held)', expect: held}
    explanation: >-
      `kubeadm version` now prints the new version. Only this tool has changed. The cluster still runs the old version.
  - id: plan
    title: Plan the upgrade
    text: >-
      `kubeadm upgrade plan` checks whether the cluster can be upgraded. It changes nothing.
    host: controlplane
    solution: sudo kubeadm upgrade plan
    output: ['kubeadm upgrade apply v']
    explanation: >-
      The tables show the current and the target version of each component. The kubelets are listed separately, because
      you must upgrade them manually. The plan also prints the command that applies the upgrade.
  - id: apply
    title: Upgrade the control plane
    text: >-
      Apply the upgrade. `--yes` skips the confirmation. In production, back up etcd first, as the next tutorial
      explains.
    host: controlplane
    solution: sudo kubeadm upgrade apply v__K8S_LATEST__ --yes
    checks:
      - kind: object
        resource: daemonsets.apps
        namespace: kube-system
        name: kube-proxy
        conditions:
          - {that: 'object.spec.template.spec.containers[0].image.endsWith(":v__K8S_LATEST__")', expect: applied}
    explanation: >-
      kubeadm replaced the static Pod manifests one at a time, renewed the certificates, and updated kube-proxy and
      CoreDNS. Applications keep running while the API server restarts.
  - id: unchanged
    title: Check the versions again
    text: kubectl also works on this node. List the nodes again.
    prediction:
      question: Which version does controlplane show?
      choices:
        - text: The new one
          feedback: kubeadm upgrades the static Pods, but not the kubelet package.
        - {text: The same as node01, output: '^controlplane .* (v\S+)\nnode01 .* \1$'}
    host: any
    hints:
      - Use `kubectl get nodes`.
    solution: kubectl get nodes
    output: ['^controlplane .*v1\.']
    explanation: >-
      Both nodes still show the old version, because the column reports the kubelet's version. `kubectl version` shows
      that the API server is upgraded.
  - id: drain
    title: Drain the node
    text: A node must be drained before its kubelet is upgraded to a new minor version. Drain controlplane.
    host: any
    hints:
      - Use `kubectl drain` with `--ignore-daemonsets`.
    solution: kubectl drain controlplane --ignore-daemonsets
    wrong:
      cordon: kubectl cordon controlplane
      no-flag: kubectl drain controlplane
    output: ['node/controlplane drained']
    checks:
      - kind: object
        resource: nodes
        name: controlplane
        conditions:
          - {that: 'isCordoned(object)', expect: cordoned}
    explanation: >-
      The node is cordoned. The control plane still runs, because a drain does not evict static Pods. If a Pod has an
      emptyDir volume, a drain also needs `--delete-emptydir-data`.
  - id: packages
    title: Upgrade the kubelet package
    text: >-
      On controlplane, upgrade the packages `kubelet` and `kubectl` to the same version as kubeadm. Ensure that they are
      held afterward.
    host: controlplane
    hints:
      - >-
        Use the same three commands as for kubeadm: `unhold`, `install` and `hold`.
    solution: |-
      sudo apt-mark unhold kubelet kubectl
      sudo apt-get install -y kubelet=__K8S_LATEST__-1.1 kubectl=__K8S_LATEST__-1.1
      sudo apt-mark hold kubelet kubectl
    checks:
      - kind: host
        host: controlplane
        conditions:
          - that: >-
              ["kubelet", "kubectl"].all(p, host.packages[p].version.startsWith("__K8S_LATEST__-"))
            expect: packages
          - {that: '["kubelet", "kubectl"].all(p, host.packages[p].held)', expect: held}
    explanation: The new binaries are installed. Never install a kubelet that is newer than the API server.
  - id: restart
    title: Restart the kubelet
    text: >-
      The running kubelet is still the old one. `daemon-reload` makes systemd reread the service files, which the
      package can change. Then restart the kubelet.
    host: controlplane
    solution: |-
      sudo systemctl daemon-reload
      sudo systemctl restart kubelet
    checks:
      - kind: object
        resource: nodes
        name: controlplane
        conditions:
          - {that: 'object.status.nodeInfo.kubeletVersion == "v__K8S_LATEST__"', expect: restarted}
    explanation: >-
      `kubectl get nodes` now shows the new version for controlplane. If a node shows the old version after an upgrade,
      this restart is usually missing.
  - id: uncordon
    title: Return the node to service
    text: Make controlplane schedulable again.
    host: any
    hints:
      - Use `kubectl uncordon`.
    solution: kubectl uncordon controlplane
    checks:
      - kind: object
        resource: nodes
        name: controlplane
        conditions:
          - {that: '!isCordoned(object)', expect: uncordoned}
    explanation: >-
      The control plane node is complete. On all other nodes, including any further control plane nodes, you run
      `kubeadm upgrade node` instead of `kubeadm upgrade apply`.
  - id: worker
    title: Upgrade kubeadm on the worker
    text: >-
      Return to `base`, and log in to node01. Switch its repository in `/etc/apt/sources.list.d/kubernetes.list`.
      Upgrade `kubeadm` to the same version, and hold it.
    host: any
    hints:
      - Change the minor version in the file, and run `sudo apt-get update`. Then use `unhold`, `install` and `hold`.
    solution: |-
      exit
      ssh node01
      sudo vim /etc/apt/sources.list.d/kubernetes.list
      sudo apt-get update
      sudo apt-mark unhold kubeadm
      sudo apt-get install -y kubeadm=__K8S_LATEST__-1.1
      sudo apt-mark hold kubeadm
    edit: |-
      -deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] https://pkgs.k8s.io/core:/stable:/v__K8S_PREVIOUS_MINOR__/deb/ /
      +deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] https://pkgs.k8s.io/core:/stable:/v__K8S_MINOR__/deb/ /
    checks:
      - kind: host
        host: node01
        conditions:
          - {that: '["kubeadm"].all(p, host.packages[p].version.startsWith("__K8S_LATEST__-"))', expect: kubeadm}
          - {that: '["kubeadm"].all(p, host.packages[p].held)', expect: held}
    explanation: >-
      These are the same commands as on the control plane node. If apt reports that a version was not found, check the
      repository, and run `apt-get update`.
  - id: node
    title: Upgrade the node's configuration
    text: A worker node has no control plane, so kubeadm needs no version here. Update the node.
    host: node01
    solution: sudo kubeadm upgrade node
    output: ['kubelet configuration for this node was successfully']
    explanation: >-
      kubeadm downloaded the ConfigMap `kubelet-config` to `/var/lib/kubelet/config.yaml`. The kubelet reads this file
      at its next restart. kubectl is not configured on a worker node, so run `exit` before you use it.
  - id: challenge
    title: 'Your turn: finish the upgrade'
    text: >-
      Complete the upgrade of node01, including its kubectl. Evict its Pods first. Afterward, the packages must be held,
      and the node must accept Pods again.
    host: any
    challenge: true
    solution: |-
      exit
      kubectl drain node01 --ignore-daemonsets --delete-emptydir-data
      ssh node01 sudo apt-mark unhold kubelet kubectl
      ssh node01 sudo apt-get install -y kubelet=__K8S_LATEST__-1.1 kubectl=__K8S_LATEST__-1.1
      ssh node01 sudo apt-mark hold kubelet kubectl
      ssh node01 sudo systemctl daemon-reload
      ssh node01 sudo systemctl restart kubelet
      kubectl uncordon node01
    also:
      allow-held: |-
        exit
        kubectl drain node01 --ignore-daemonsets --delete-emptydir-data
        ssh node01
        sudo apt-get install -y --allow-change-held-packages kubelet='__K8S_LATEST__-*' kubectl='__K8S_LATEST__-*'
        sudo apt-mark hold kubelet kubectl
        sudo systemctl restart kubelet
        exit
        kubectl uncordon node01
    wrong:
      no-drain: |-
        sudo apt-mark unhold kubelet kubectl
        sudo apt-get install -y kubelet=__K8S_LATEST__-1.1 kubectl=__K8S_LATEST__-1.1
        sudo apt-mark hold kubelet kubectl
        sudo systemctl restart kubelet
      no-restart: |-
        exit
        kubectl drain node01 --ignore-daemonsets --delete-emptydir-data
        ssh node01 sudo apt-mark unhold kubelet kubectl
        ssh node01 sudo apt-get install -y kubelet=__K8S_LATEST__-1.1 kubectl=__K8S_LATEST__-1.1
        ssh node01 sudo apt-mark hold kubelet kubectl
        kubectl uncordon node01
      still-cordoned: |-
        exit
        kubectl drain node01 --ignore-daemonsets --delete-emptydir-data
        ssh node01 sudo apt-mark unhold kubelet kubectl
        ssh node01 sudo apt-get install -y kubelet=__K8S_LATEST__-1.1 kubectl=__K8S_LATEST__-1.1
        ssh node01 sudo apt-mark hold kubelet kubectl
        ssh node01 sudo systemctl daemon-reload
        ssh node01 sudo systemctl restart kubelet
    eventually: [ready]
    checks:
      - kind: object
        resource: pods
        namespace: default
        selector: app=shop
        with: {owners: {resource: replicasets.apps, namespace: default, selector: app=shop}}
        conditions:
          - that: >-
              objects.all(p, owners.all(s, p.metadata.creationTimestamp > s.metadata.creationTimestamp))
            expect: evicted
      - kind: host
        host: node01
        conditions:
          - that: >-
              ["kubelet", "kubectl"].all(p, host.packages[p].version.startsWith("__K8S_LATEST__-"))
            expect: packages
          - {that: '["kubelet", "kubectl"].all(p, host.packages[p].held)', expect: held}
      - kind: object
        resource: nodes
        name: node01
        conditions:
          - {that: 'object.status.nodeInfo.kubeletVersion == "v__K8S_LATEST__"', expect: restarted}
          - {that: '!isCordoned(object)', expect: uncordoned}
          - {that: 'hasCondition(object, "Ready")', expect: ready}
    explanation: >-
      Both nodes run the new version. The shop's Pods were `Pending` during the drain, because this cluster has only one
      worker node. With more nodes, you upgrade one at a time, and the application stays available. The official page is
      "Upgrading kubeadm clusters" on kubernetes.io.
expectations:
  repository: the repository of the next minor version in kubernetes.list
  kubeadm: the latest version of kubeadm is installed
  held: the upgraded packages are held
  applied: the control plane has the same version as kubeadm
  cordoned: controlplane is drained
  packages: kubelet and kubectl have the same version as kubeadm
  restarted: the node reports the new kubelet version
  uncordoned: the node is schedulable
  evicted: the Pods are evicted from node01
  ready: node01 is Ready (this takes a few seconds)
