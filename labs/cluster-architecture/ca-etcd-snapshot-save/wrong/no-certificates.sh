# You did not pass a client certificate, so etcd rejects the request.
#breaks 1
ssh controlplane "sudo etcdctl --endpoints=https://127.0.0.1:2379 --command-timeout=10s snapshot save /srv/backup/__NAME__.db"
