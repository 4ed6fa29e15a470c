# You copied the live database file, which is not a snapshot.
#breaks 1
ssh controlplane "sudo cp /var/lib/etcd/member/snap/db /srv/backup/__NAME__.db"
ssh controlplane "sudo etcdutl snapshot status /srv/backup/__NAME__.db -w json | jq .revision | sudo tee /srv/backup/revision.txt"
