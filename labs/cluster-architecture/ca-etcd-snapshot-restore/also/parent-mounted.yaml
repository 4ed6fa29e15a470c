description: Mounts the parent directory, and selects the restored data with the flag.
replace:
  - from: "'s,path: /var/lib/etcd$,path: /var/lib/__FOLDER__,'"
    to: "-e 's,path: /var/lib/etcd$,path: /var/lib,' -e 's,mountPath: /var/lib/etcd$,mountPath: /data,' -e 's,--data-dir=.*,--data-dir=/data/__FOLDER__,'"
