# You used etcdctl snapshot status, which no longer exists. The subcommand is in etcdutl.
#breaks 2
ssh controlplane "cd /etc/kubernetes/pki/etcd && sudo etcdctl --cacert=ca.crt --cert=server.crt --key=server.key snapshot save /srv/backup/__NAME__.db"
ssh controlplane "sudo etcdctl snapshot status /srv/backup/__NAME__.db | sudo tee /srv/backup/revision.txt"
