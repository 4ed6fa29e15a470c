kind: tutorial
id: etcd
order: 28
title: etcd backups and high availability
summary: Inspect an etcd cluster, take a snapshot, lose quorum, and restore the cluster from the snapshot.
minutes: 15
kubernetes: current
profile: ha
skills: [etcd-backup, high-availability, etcd]
drills: [dr-etcd-save, dr-etcd-keys, dr-etcd-member, dr-etcd-restore]
lab: gen-cluster/etcd-backup
test: [gen-cluster/etcd-backup]
testChoices: [keys, revision]
prepare:
  - kubectl create configmap orders --from-literal=count=42
  - kubectl label configmap orders source=shop
  - >-
    ssh controlplane 'cd /etc/kubernetes/pki/etcd && etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot
    save /srv/nightly.db'
  - kubectl delete configmap orders
steps:
  - id: topology
    title: A highly available control plane
    text: >-
      This temporary cluster has three control plane nodes, so it can survive the failure of one. List the Pods in
      `kube-system` with the label `component=etcd`.
    hints:
      - Use `kubectl get pods` with `-n` and `-l`.
    solution: kubectl get pods -n kube-system -l component=etcd
    output: ['^etcd-controlplane3 ']
    explanation: >-
      Each control plane node runs an API server and an etcd member, one of the servers that share the cluster's data.
      This is called stacked etcd, as opposed to external etcd on separate hosts. Clients connect to a load balancer,
      `lb`, whose address you pass to `kubeadm init` as `--control-plane-endpoint`.
    diagram: |2
           ┌─> API server ─> etcd   controlplane
      lb ──┼─> API server ─> etcd   controlplane2
           └─> API server ─> etcd   controlplane3
  - id: files
    title: Find etcd's certificates
    text: >-
      etcd accepts only clients with a certificate from its own CA. Log in to controlplane, and look up the paths and
      the address in etcd's manifest. Each `-e` adds a pattern.
    host: any
    solution: |-
      ssh controlplane
      sudo grep -e file= -e listen-client /etc/kubernetes/manifests/etcd.yaml
    output: ['--trusted-ca-file=']
    explanation: >-
      The client, `etcdctl`, needs three of these files. Pass the `trusted-ca-file` as `--cacert`, the `cert-file` as
      `--cert`, and the `key-file` as `--key`. It connects to `127.0.0.1:2379`, unless you set `--endpoints`. The `peer`
      files secure the traffic between members, on port 2380.
  - id: members
    title: List the members
    text: >-
      Change to the directory of the certificates, and list the members of the etcd cluster. `--endpoints` is optional
      here, because this address is the default.
    host: controlplane
    solution: |-
      cd /etc/kubernetes/pki/etcd
      sudo etcdctl --endpoints=https://127.0.0.1:2379 --cacert ca.crt --cert server.crt --key server.key member list
    output: ['started.*controlplane3']
    explanation: >-
      Each line starts with the member's ID, and each member stores all data. To add a control plane node with a new
      member, run `kubeadm join` with `--control-plane` and `--certificate-key`. `kubeadm init phase upload-certs
      --upload-certs` prints that key.
  - id: leader
    title: Find the leader
    text: >-
      The members elect a leader. Find it with the etcdctl command `endpoint status`. Add `--cluster` to query all
      members, and `-w table` to get column headers.
    host: controlplane
    hints:
      - In `/etc/kubernetes/pki/etcd`, repeat the previous command, and replace `member list`.
    solution: sudo etcdctl --cacert ca.crt --cert server.crt --key server.key endpoint status --cluster -w table
    output: ['172\.30\.1\.4:2379', '\btrue\b']
    scrollUp: true
    explanation: >-
      One member has `true` in the column IS LEADER. If the table wraps, this is the first `true` or `false` of each
      row. The leader commits a write only when a majority of the members have stored it. This majority is called the
      quorum. For three members, it is two.
  - id: save
    title: Take a snapshot
    text: >-
      Replication is not a backup, because a deletion is replicated too. Save a snapshot, a copy of all data, to
      `/srv/backup.db` with the etcdctl command `snapshot save FILE`.
    host: controlplane
    hints:
      - Use `sudo etcdctl` with the same `--cacert`, `--cert` and `--key`.
    solution: sudo etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /srv/backup.db
    wrong:
      copy: sudo cp /var/lib/etcd/member/snap/db /srv/backup.db
    output: ['Snapshot saved']
    checks:
      - kind: host
        host: controlplane
        conditions:
          - {that: '"/srv/backup.db" in host.files', expect: saved}
    explanation: >-
      A snapshot of one member contains all objects of the cluster, including its Secrets, so store it securely and on
      another host. It does not contain the data in volumes.
  - id: status
    title: Verify the snapshot
    text: >-
      A second tool, `etcdutl`, works directly on files, so it needs neither certificates nor a running etcd. Inspect
      the snapshot.
    host: controlplane
    solution: sudo etcdutl snapshot status /srv/backup.db -w table
    output: ['TOTAL KEYS|totalKey|^[0-9a-f]+, \d+, \d+, ']
    explanation: >-
      REVISION is a counter that increases with every write, so it identifies the state in the snapshot. TOTAL KEYS is
      roughly the number of objects. `-w json` prints the same values as JSON.
  - id: one
    title: Lose one member
    text: Return to `base`. Then stop the etcd member on controlplane3, which is a static Pod.
    host: any
    hints:
      - On that node, move `etcd.yaml` out of `/etc/kubernetes/manifests`.
    solution: |-
      exit
      ssh controlplane3 sudo mv /etc/kubernetes/manifests/etcd.yaml .
    eventually: [stopped]
    checks:
      - kind: host
        host: controlplane3
        conditions:
          - {that: '!("/etc/kubernetes/manifests/etcd.yaml" in host.files)', expect: moved}
          - {that: '!("etcd" in host.processes)', expect: stopped}
    explanation: >-
      Two of the three members remain. If the stopped member was the leader, the others elect a new one. The load
      balancer stops using the API server on controlplane3 when its health check fails.
  - id: write
    title: Write with two members
    text: Create an empty ConfigMap named `late`.
    prediction:
      question: Does the cluster still accept changes?
      choices:
        - {text: 'Yes, it does', output: '^configmap/late created'}
        - text: 'No, it is read-only'
          feedback: A write needs a majority of the members, not all of them.
    hints:
      - Use `kubectl create configmap`.
    solution: kubectl create configmap late
    checks:
      - kind: object
        resource: configmaps
        namespace: default
        name: late
        conditions:
          - {that: 'true', expect: late}
    explanation: >-
      The write succeeded, because two members are a quorum. A fourth member would raise the quorum to three without
      tolerating more failures, so etcd clusters have an odd size.
    diagram: |
      members    1   2   3   4   5
      quorum     1   2   2   3   3
      failures   0   0   1   1   2
  - id: two
    title: Lose a second member
    text: Stop the etcd member on controlplane2 too.
    host: any
    hints:
      - Move its manifest away, as on controlplane3.
    solution: ssh controlplane2 sudo mv /etc/kubernetes/manifests/etcd.yaml .
    eventually: [stopped]
    checks:
      - kind: host
        host: controlplane2
        conditions:
          - {that: '!("/etc/kubernetes/manifests/etcd.yaml" in host.files)', expect: moved}
          - {that: '!("etcd" in host.processes)', expect: stopped}
    explanation: Only the member on controlplane is running. It has a complete copy of the data.
  - id: quorum
    title: A cluster without quorum
    text: List the ConfigMaps. `--request-timeout` limits how long kubectl waits for a response.
    prediction:
      question: Can one member at least serve reads?
      choices:
        - text: 'Yes, it has all the data'
          feedback: By default, a majority must confirm a read too.
        - {text: 'No, the request fails', output: 'Error from server|Unable to connect|was refused|EOF'}
    solution: kubectl get configmaps --request-timeout=5s
    also:
      no-timeout: kubectl get configmaps
    output: ['Error from server|Unable to connect|was refused|EOF']
    explanation: >-
      The request failed. Without a quorum, a member cannot know whether its data is current. Running containers are not
      affected. Starting one of the stopped members would fix this. Suppose instead that both are permanently lost, so
      you need your snapshot.
  - id: restore
    title: Restore the snapshot
    text: On controlplane, stop the other components, and restore the snapshot.
    host: any
    solution: |-
      ssh controlplane
      sudo mv /etc/kubernetes/manifests/kube-*.yaml /etc/kubernetes/
      sudo etcdutl snapshot restore /srv/backup.db --data-dir /var/lib/etcd-restored
    checks:
      - kind: host
        host: controlplane
        conditions:
          - {that: '"/var/lib/etcd-restored/member/snap/db" in host.files', expect: restored}
    explanation: >-
      The directory in `--data-dir` contains a new etcd cluster with one member, which is a quorum by itself. The
      running etcd does not use it yet. Its container mounts the old directory, `/var/lib/etcd`, from a hostPath volume
      named `etcd-data`.
    diagram: |
      host                        container
      hostPath.path ─ etcd-data ─> mountPath, --data-dir
  - id: switch
    title: Start etcd with the restored data
    text: >-
      In etcd's manifest, change `hostPath.path` of the volume `etcd-data` to `/var/lib/etcd-restored`. Then move the
      three `kube-*.yaml` manifests back, and wait for the API server.
    host: controlplane
    hints:
      - >-
        Run `sudo vim /etc/kubernetes/manifests/etcd.yaml`. The volumes are at the end. Do not change `--data-dir` or
        `mountPath`.
    solution: |-
      sudo vim /etc/kubernetes/manifests/etcd.yaml
      sudo mv /etc/kubernetes/kube-*.yaml /etc/kubernetes/manifests/
    edit: |2-
      -      path: /var/lib/etcd
      +      path: /var/lib/etcd-restored
    also:
      all-paths: |-
        sudo sed -i 's|/var/lib/etcd|/var/lib/etcd-restored|' /etc/kubernetes/manifests/etcd.yaml
        sudo mv /etc/kubernetes/kube-*.yaml /etc/kubernetes/manifests/
    wrong:
      flag-only: >-
        sudo sed -i 's|data-dir=/var/lib/etcd|data-dir=/var/lib/etcd-restored|' /etc/kubernetes/manifests/etcd.yaml
    skip: 60
    eventually: [recovered]
    checks:
      - kind: host
        host: controlplane
        conditions:
          - that: >-
              host.files[?"/etc/kubernetes/manifests/etcd.yaml"].?lines.orValue([]).exists(l, l.matches("^path:
              .?/var/lib/etcd-restored"))
            expect: volume
          - that: >-
              ["apiserver", "controller-manager", "scheduler"].all(name,
              "/etc/kubernetes/manifests/kube-" + name + ".yaml" in host.files)
            expect: returned
          - that: >-
              "etcd" in host.processes &&
              host.processes["etcd"].hostPaths["data-dir"].startsWith("/var/lib/etcd-restored") && "kube-apiserver" in
              host.processes
            expect: recovered
    explanation: >-
      The kubelet recreated the etcd Pod with the restored data. The other components had to stop because they cache
      objects: a real API server that keeps running can list the old data for minutes. The same steps restore a cluster
      with one control plane node. On a real node, restart the kubelet too.
  - id: verify
    title: Check the restored data
    text: List the ConfigMaps in the namespace `default`.
    prediction:
      question: Does the ConfigMap late exist?
      choices:
        - text: 'Yes, it does'
          feedback: A restore replaces the data, and does not merge it.
        - {text: 'No, it is gone', output: '(?<![^])(?![^]*^late )NAME'}
    host: any
    hints:
      - Use `kubectl get`. If it fails, wait a moment and try again.
    solution: kubectl get configmaps
    output: ['^kube-root-ca\.crt ']
    explanation: >-
      The cluster responds again, but `late` is gone. A restore discards every change that was made after the snapshot.
      To regain high availability, replace the restored member's peer URL, `http://localhost:2380`, with `etcdctl member
      update`. Then reset and rejoin the other two nodes.
  - id: challenge
    title: 'Your turn: recover a deleted object'
    text: >-
      The ConfigMap `orders` was deleted before you took your snapshot. Recover it by restoring the cluster from the
      older snapshot `/srv/nightly.db` on controlplane.
    host: any
    challenge: true
    solution: |-
      sudo mv /etc/kubernetes/manifests/kube-*.yaml /etc/kubernetes/
      sudo etcdutl snapshot restore /srv/nightly.db --data-dir /var/lib/etcd-nightly
      sudo vim /etc/kubernetes/manifests/etcd.yaml
      sudo mv /etc/kubernetes/kube-*.yaml /etc/kubernetes/manifests/
    edit: |2-
      -      path: /var/lib/etcd-restored
      +      path: /var/lib/etcd-nightly
    also:
      same-directory: |-
        sudo mv /etc/kubernetes/manifests/etcd.yaml /root/
        sudo rm -r /var/lib/etcd-restored
        sudo etcdutl snapshot restore /srv/nightly.db --data-dir /var/lib/etcd-restored
        sudo mv /root/etcd.yaml /etc/kubernetes/manifests/etcd.yaml
    wrong:
      unused: sudo etcdutl snapshot restore /srv/nightly.db --data-dir /var/lib/etcd-nightly
      recreated: kubectl create configmap orders --from-literal=count=42
      other-snapshot: |-
        sudo etcdutl snapshot restore /srv/backup.db --data-dir /var/lib/etcd-nightly
        sudo sed -i 's|path: /var/lib/etcd-restored$|path: /var/lib/etcd-nightly|' /etc/kubernetes/manifests/etcd.yaml
    checks:
      - kind: object
        resource: configmaps
        namespace: default
        name: orders
        conditions:
          - {that: 'object.metadata.labels.source == "shop"', expect: orders}
    explanation: >-
      `orders` is back. Use `etcdctl` with certificates to save a snapshot, and `etcdutl` to restore it to a new
      directory. Point the hostPath volume to that directory while the other components are stopped. The official page
      is "Operating etcd clusters for Kubernetes" on kubernetes.io.
expectations:
  saved: a snapshot at /srv/backup.db on controlplane
  moved: etcd's manifest is moved out of /etc/kubernetes/manifests on that node
  stopped: the member has stopped (this takes a few seconds)
  late: a ConfigMap named late
  restored: the restored data in /var/lib/etcd-restored
  volume: a hostPath volume with the path /var/lib/etcd-restored
  returned: the three kube-*.yaml files are back in /etc/kubernetes/manifests
  recovered: etcd runs with the restored data (this takes up to a minute)
  orders: the original ConfigMap orders (after a restore, this takes up to a minute)
