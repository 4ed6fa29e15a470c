# yaml-language-server: $schema=../../fault.schema.json
id: etcd-database
layer: control-plane
title: The database file of etcd is corrupted
symptom: api
observed: {as: api-unavailable}
passage: etcd-backup#restore-a-snapshot
changes: [etcd]
inject:
  - host: controlplane
    run: |
      mkdir -p /var/backups
      cd /etc/kubernetes/pki/etcd
      etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /var/backups/etcd-snapshot.db
      echo 0000 > /var/lib/etcd/member/snap/db
      crictl stop $(crictl ps -q --name etcd)
evidence:
  run: ssh controlplane 'sudo crictl logs $(sudo crictl ps -aq --name etcd | head -n 1) 2>&1 | grep panic'
  pattern: open database
  isError: true
investigation: |
  # List the containers of the control plane
  # Both have exited. Start with etcd, because the API server depends on it.
  ssh controlplane sudo crictl ps -a
  #> (Running|Exited) +(etcd|kube-apiserver) +(\d+)

  # Read the log of etcd
  # The inner command prints the ID of its newest container. You can also copy the ID from the list.
  # On a real cluster, a long stack trace follows a panic, so search the log instead of reading its end.
  ssh controlplane 'sudo crictl logs $(sudo crictl ps -aq --name etcd | head -1) 2>&1 | grep panic'
  #> ^panic: .*open database

  # Look for a snapshot
  # The database is damaged, so it must be restored.
  ssh controlplane "sudo find / -name '*.db' -path '*snapshot*' 2> /dev/null || true"
repair: |
  # Stop the kubelet
  # It keeps restarting etcd, which would create an empty database once the damaged one is gone.
  ssh controlplane sudo systemctl stop kubelet

  # Restore the snapshot
  # `etcdutl` needs a new directory, so move the damaged one away. The manifest can then stay as it is.
  ssh controlplane sudo mv /var/lib/etcd /var/lib/etcd.corrupted
  ssh controlplane sudo etcdutl snapshot restore /var/backups/etcd-snapshot.db --data-dir /var/lib/etcd 2>&1

  # Start the kubelet
  # It starts the crashed components at once, with empty caches. On a real cluster, restart the other kubelets too.
  ssh controlplane sudo systemctl start kubelet
  until kubectl get nodes > /dev/null 2>&1; do sleep 5; done
wrong:
  - ssh controlplane sudo rm -r /var/lib/etcd/member
explanation: >-
  etcd panics because it cannot open `member/snap/db`, so the API server has no storage. A corrupted database cannot be
  repaired. Restore the snapshot in `/var/backups`, because an empty data directory would lose every object.
