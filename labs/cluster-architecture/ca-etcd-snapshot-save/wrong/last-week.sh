# You copied an old snapshot instead of saving a new one from the running etcd.
#breaks 1
ssh controlplane "sudo cp /srv/backup/last-week.db /srv/backup/__NAME__.db"
ssh controlplane "sudo etcdutl snapshot status /srv/backup/__NAME__.db -w json | jq .revision | sudo tee /srv/backup/revision.txt"
