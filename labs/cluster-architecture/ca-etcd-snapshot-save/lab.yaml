# yaml-language-server: $schema=../../lab.schema.json
id: ca-etcd-snapshot-save
title: Back up etcd to a snapshot
domain: cluster-architecture
competency: Manage the lifecycle of Kubernetes clusters
skills: [etcd-backup]
pages: [etcd-backup]
docs:
  - title: Operating etcd clusters for Kubernetes
    url: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
    search: operating etcd
    section: Snapshot using etcdctl options
difficulty: 2
minutes: 5
kubernetes: current
host: controlplane
values:
  name: [before-change, before-upgrade, friday]
task: |
  **Context**

  Maintenance is planned for `controlplane`, and a current backup of the cluster state is required first. `etcdctl` and
  `etcdutl` are installed on that node.

  **Task**

  1. Create a new snapshot of the cluster's etcd and save it to `/srv/backup/__NAME__.db` on `controlplane`.
  2. Write the revision of that snapshot (the number only) to `/srv/backup/revision.txt` on the same node.
passages:
  1: etcd-backup#save-a-snapshot
hints:
  - items: [1]
    text: etcd requires a client certificate signed by the etcd CA. `sudo grep file= /etc/kubernetes/manifests/etcd.yaml` shows the paths of suitable files.
  - items: [1]
    text: Run `etcdctl snapshot save` with `--endpoints`, `--cacert`, `--cert` and `--key`. Use `etcdutl snapshot status` to inspect the saved file.
  - items: [2]
    text: The revision is in the second column of `sudo etcdutl snapshot status /srv/backup/__NAME__.db -w table`.
prepare:
  - >-
    ssh controlplane 'mkdir /srv/backup; cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /srv/backup/last-week.db'
  - kubectl create -f ledger.yaml
checks:
  - id: snapshot
    kind: host
    title: The snapshot is valid and current
    why: A backup is useful only if it can be restored and contains the current cluster state.
    weight: 65
    items: [1]
    host: controlplane
    run:
      restored: etcdutl snapshot restore /srv/backup/__NAME__.db --data-dir /tmp/restored
      revision: etcdutl snapshot status /srv/backup/__NAME__.db -w json | jq -j .revision
    with:
      ledger: {resource: configmaps, namespace: counting-house, name: ledger}
    conditions:
      - that: restored.status == 0
        expect: a restorable etcd snapshot at /srv/backup/__NAME__.db
        main: true
        found: '"/srv/backup/__NAME__.db" in host.files ? "the file is not a valid etcd snapshot" : "the file does not exist"'
      - that: restored.status != 0 || int(revision.stdout) >= int(ledger.metadata.resourceVersion)
        expect: a snapshot of the current cluster state
        main: true
        found: '"an outdated snapshot, at revision " + revision.stdout'
  - id: revision
    kind: host
    title: revision.txt contains the snapshot's revision
    why: The revision identifies the state in a snapshot, regardless of the file's name or timestamp.
    weight: 35
    items: [2]
    after: [1]
    host: controlplane
    run:
      revision: etcdutl snapshot status /srv/backup/__NAME__.db -w json | jq -j .revision
    conditions:
      - that: '"/srv/backup/revision.txt" in host.files && revision.stdout != "" && host.files["/srv/backup/revision.txt"].lines == [revision.stdout]'
        expect: only the revision of __NAME__.db in /srv/backup/revision.txt
        found: '!("/srv/backup/revision.txt" in host.files) ? "the file does not exist" : revision.stdout == "" ? "there is no valid snapshot to compare it with" : (host.files["/srv/backup/revision.txt"].lines + ["the file is empty"])[0] + (host.files["/srv/backup/revision.txt"].lines.size() > 1 ? " (and more lines)" : "")'
exemptions:
  - {proof: verification, scripts: [file-copied.sh], reason: Only a restore detects the missing checksum.}
explanation: |
  Since etcd 3.6, `snapshot status` and `snapshot restore` are available only in `etcdutl`. A copy of
  `/var/lib/etcd/member/snap/db` is not a snapshot. It has no checksum and can miss changes that are still only in the
  write-ahead log.
