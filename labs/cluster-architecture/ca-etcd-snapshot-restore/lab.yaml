# yaml-language-server: $schema=../../lab.schema.json
id: ca-etcd-snapshot-restore
title: Restore etcd from a snapshot
domain: cluster-architecture
competency: Manage the lifecycle of Kubernetes clusters
skills: [etcd-backup, static-pods]
pages: [etcd-backup]
docs:
  - title: Operating etcd clusters for Kubernetes
    url: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
    search: operating etcd
    section: Restoring an etcd cluster
difficulty: 3
minutes: 10
kubernetes: current
host: controlplane
values:
  folder: [etcd-nightly, etcd-restored, etcd-yesterday]
task: |
  **Context**

  The namespace `archive` was deleted by accident, and its manifests are not available. The etcd snapshot
  `/srv/backup/nightly.db` on `controlplane` was taken before the deletion. `etcdctl` and `etcdutl` are installed.

  **Task**

  1. Restore the snapshot to the new data directory `/var/lib/__FOLDER__`.
  2. Configure etcd to use the restored data.
  3. Ensure that the control plane is working and that the namespace `archive` and its resources are available again.

  Do not delete or overwrite the original data directory, `/var/lib/etcd`.
passages:
  1: etcd-backup#restore-a-snapshot
hints:
  - items: [1]
    text: You cannot load a snapshot into a running etcd. `etcdutl snapshot restore` creates a new data directory, and etcd must then be started with it.
  - items: [2]
    text: etcd is a static Pod. The `volumes` section of `/etc/kubernetes/manifests/etcd.yaml` determines which host directory is mounted at `/var/lib/etcd` in the container.
  - items: [1]
    text: Run `sudo etcdutl snapshot restore /srv/backup/nightly.db --data-dir /var/lib/__FOLDER__`.
  - items: [2]
    text: Move the `kube-*.yaml` manifests away to stop those components. Set the `hostPath` of the volume `etcd-data` to `/var/lib/__FOLDER__`. When `sudo crictl ps` shows the new etcd container, move the manifests back.
prepare:
  - kubectl create -f archive.yaml
  - sleep 60
  - kubectl create -f reading-room.yaml
  - settle
  - >-
    ssh controlplane 'mkdir /srv/backup; cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /srv/backup/nightly.db'
  - sleep 300
  - kubectl delete namespace archive
checks:
  - id: archive
    kind: converge
    title: The namespace and its resources are restored
    why: Only the snapshot has the complete original objects; recreating them by hand loses data.
    weight: 25
    items: [3]
    after: [1, 2]
    skills: [etcd-backup]
    resource: deployments.apps
    namespace: archive
    name: shelves
    with:
      charter: {resource: configmaps, namespace: archive, name: charter}
      room: {resource: namespaces, name: reading-room}
    within: 240
    hold: 60
    conditions:
      - that: charter.data.founded == "1871" && charter.metadata.creationTimestamp < room.metadata.creationTimestamp
        expect: the original ConfigMap charter from the snapshot
        found: 'charter == null ? "the ConfigMap does not exist" : "the ConfigMap was recreated or modified"'
      - that: replicas(object).available == 2
        expect: 2 available replicas of shelves
        found: replicas(object).available
  - id: restored
    kind: host
    title: The snapshot is restored to the new directory
    why: etcd cannot run from a snapshot file, and starts with an empty database in an empty directory.
    weight: 25
    items: [1]
    skills: [etcd-backup]
    host: controlplane
    run:
      restored: etcdutl snapshot status /var/lib/__FOLDER__/member/snap/db -w json | jq -j .revision
      snapshot: etcdutl snapshot status /srv/backup/nightly.db -w json | jq -j .revision
    conditions:
      - that: '"/var/lib/__FOLDER__/member/snap/db" in host.files && (restored.stdout == "" || int(restored.stdout) >= int(snapshot.stdout))'
        expect: the data of the snapshot in /var/lib/__FOLDER__
        found: >-
          restored.stdout != "" ? "a database with other data" : "etcd data only in " + host.files.filter(p,
          p.endsWith("/member/snap/db")).map(p, p.replace("/member/snap/db",
          "")).join(" and ")
  - id: directory
    kind: host
    title: etcd uses the new directory
    why: A restored directory has no effect until the etcd Pod mounts it as its data directory.
    weight: 20
    items: [2]
    after: [1]
    skills: [etcd-backup, static-pods]
    host: controlplane
    within: 120
    conditions:
      - that: >-
          [host.processes.etcd.hostPaths["data-dir"]].all(used, "/var/lib/__FOLDER__/member/snap/db" in host.files ?
          used == "/var/lib/__FOLDER__" : used != "/var/lib/etcd" && used + "/member/snap/db" in host.files)
        expect: etcd using the host directory /var/lib/__FOLDER__
        found: '"etcd" in host.processes ? host.processes.etcd.hostPaths[?"data-dir"].orValue("a directory inside the container") : "etcd is not running"'
  - id: original-kept
    kind: host
    title: The original data directory is kept
    why: The original directory holds everything written since the snapshot and lets you undo a failed restore.
    weight: 10
    kept: true
    host: controlplane
    remember: [/var/lib/etcd/member]
    run:
      original: etcdutl snapshot status /var/lib/etcd/member/snap/db -w json | jq -j .revision
      snapshot: etcdutl snapshot status /srv/backup/nightly.db -w json | jq -j .revision
    conditions:
      - that: '"/var/lib/etcd/member/snap/db" in host.files && (original.stdout == "" || original.stdout != snapshot.stdout)'
        expect: the original database in /var/lib/etcd
        found: '"/var/lib/etcd/member/snap/db" in host.files ? "it was replaced with the snapshot" : "/var/lib/etcd/member/snap/db does not exist"'
        main: true
      - that: '!("/var/lib/etcd/member" in old) || host.files["/var/lib/etcd/member"].at == old["/var/lib/etcd/member"].at'
        expect: the original directory /var/lib/etcd/member
        found: '"it was replaced"'
        main: true
  - id: works
    kind: converge
    title: The restored cluster is working
    why: The API server can serve requests even when the scheduler or controller manager has not recovered.
    weight: 20
    items: [3]
    after: [1, 2]
    skills: [etcd-backup, static-pods]
    first:
      - sleep 120
      - run: kubectl create deployment trial -n archive --image=nginx:1.29
        expect: a cluster that accepts a new Deployment in namespace archive
        found: the namespace does not exist or the API server is unavailable
    resource: deployments.apps
    namespace: archive
    name: trial
    within: 120
    with:
      components: {resource: pods, namespace: kube-system, selector: tier=control-plane}
      charter: {resource: configmaps, namespace: archive, name: charter}
    conditions:
      - that: replicas(object).available == 1 && charter.data.founded == "1871"
        expect: a new Deployment becoming available in the restored namespace
        found: 'charter == null ? "the namespace archive was not restored" : "a new Deployment does not become available"'
      - that: components.map(p, p.metadata.labels.component).sort() == ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"]
        expect: etcd, kube-apiserver, kube-controller-manager and kube-scheduler
explanation: |
  A restore rolls back the whole cluster, not just one namespace. Objects created after the snapshot disappear, so keep
  the original directory until you have verified the result. Always stop or restart the API server and the other
  components. Otherwise, their caches can keep the old data, and the restored objects are not listed.
