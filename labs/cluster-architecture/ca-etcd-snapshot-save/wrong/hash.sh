# You wrote the first column of the snapshot status, which is the hash and not the revision.
#breaks 2
ssh controlplane "cd /etc/kubernetes/pki/etcd && sudo etcdctl --cacert=ca.crt --cert=server.crt --key=server.key snapshot save /srv/backup/__NAME__.db"
ssh controlplane "sudo etcdutl snapshot status /srv/backup/__NAME__.db | cut -d, -f1 | sudo tee /srv/backup/revision.txt"
