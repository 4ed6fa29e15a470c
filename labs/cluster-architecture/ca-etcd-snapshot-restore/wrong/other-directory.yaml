description: You restored the snapshot to another directory than the task names.
breaks: [1]
replace:
  - from: /var/lib/__FOLDER__
    to: /var/lib/etcd-other
    all: true
