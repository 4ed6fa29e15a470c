description: You left etcd.yaml.bak in the manifest directory. The kubelet loads it too, so etcd keeps using the old data.
breaks: [2]
replace:
  - from: sed -i
    to: sed -i.bak
