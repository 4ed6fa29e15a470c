description: You replaced the original data directory with a copy of the restored one.
breaks: [constraints]
after: ssh controlplane "sudo rm -r /var/lib/etcd && sudo cp -a /var/lib/__FOLDER__ /var/lib/etcd"
