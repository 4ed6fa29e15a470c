group: cluster
kubernetes: current
skills: [kubeadm]
values:
  file: [report, answer, result]
  snapshot: [nightly, weekly, backup]
drills:
  - id: dr-etcd-save
    skills: [etcd-backup]
    title: etcdctl snapshot save
    par_seconds: 43
    goal: On `controlplane`, save an etcd snapshot to `/srv/__FILE__.db`. Use the certificates in `/etc/kubernetes/pki/etcd`.
    tip: The certificate paths are in `/etc/kubernetes/manifests/etcd.yaml`. The endpoint defaults to `127.0.0.1:2379`.
    values:
      file: [today, before-upgrade]
    checks:
      - kind: host
        host: controlplane
        run: {restored: 'etcdutl snapshot restore /srv/__FILE__.db --data-dir /tmp/restored'}
        conditions:
          - {that: restored.status == 0, expect: a restorable etcd snapshot at /srv/__FILE__.db, found: '"/srv/__FILE__.db" in host.files ? "the file is not a valid snapshot" : "the file does not exist"'}
    solution:
      - ssh controlplane
      - cd /etc/kubernetes/pki/etcd
      - sudo etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /srv/__FILE__.db
    also:
      - ['ssh controlplane "sudo etcdctl --endpoints https://172.30.1.2:2379 --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/apiserver-etcd-client.crt --key /etc/kubernetes/pki/apiserver-etcd-client.key snapshot save /srv/__FILE__.db"']
    wrong:
      - ['ssh controlplane sudo cp /var/lib/etcd/member/snap/db /srv/__FILE__.db']
      - ['ssh controlplane "cd /etc/kubernetes/pki/etcd; sudo etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save snapshot.db"']
  - id: dr-etcd-keys
    skills: [etcd-backup]
    title: etcdutl snapshot status
    par_seconds: 33
    goal: On `controlplane`, write the total number of keys in the etcd snapshot `/srv/__SNAPSHOT__.db` to `/tmp/keys.txt`.
    tip: '`etcdutl` reads files and needs no certificates. `-w table` labels the columns.'
    prepare:
      - ssh controlplane 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /srv/__SNAPSHOT__.db'
    checks:
      - kind: host
        host: controlplane
        run: {total: etcdutl snapshot status /srv/__SNAPSHOT__.db -w json | jq .totalKey}
        conditions:
          - {that: '"/tmp/keys.txt" in host.files && host.files["/tmp/keys.txt"].text.trim() == total.stdout.trim()', expect: the total number of keys in the snapshot, found: '"/tmp/keys.txt" in host.files ? (host.files["/tmp/keys.txt"].text.trim() == "" ? "an empty file" : host.files["/tmp/keys.txt"].text.trim()) : "/tmp/keys.txt does not exist"'}
    solution:
      - ssh controlplane 'sudo etcdutl snapshot status /srv/__SNAPSHOT__.db | cut -d, -f3 > /tmp/keys.txt'
    also:
      - ["ssh controlplane 'sudo etcdutl snapshot status /srv/__SNAPSHOT__.db -w json | jq .totalKey > /tmp/keys.txt'"]
    wrong:
      - ['ssh controlplane "sudo etcdutl snapshot status /srv/__SNAPSHOT__.db -w json | jq .revision > /tmp/keys.txt"']
  - id: dr-etcd-member
    skills: [high-availability, etcd]
    title: etcdctl member list
    par_seconds: 45
    goal: On `controlplane`, write the etcd member ID to `/tmp/__FILE__.txt`. Use the certificates in `/etc/kubernetes/pki/etcd`.
    tip: Every request to etcd needs the same three TLS flags. `-w table` labels the columns.
    checks:
      - kind: host
        host: controlplane
        run: {members: 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key member list | cut -d, -f1'}
        conditions:
          - {that: '"/tmp/__FILE__.txt" in host.files && host.files["/tmp/__FILE__.txt"].text.trim() == members.stdout.trim()', expect: the hexadecimal ID of the etcd member, found: '"/tmp/__FILE__.txt" in host.files ? (host.files["/tmp/__FILE__.txt"].text.trim() == "" ? "an empty file" : host.files["/tmp/__FILE__.txt"].text.trim()) : "/tmp/__FILE__.txt does not exist"'}
    solution:
      - ssh controlplane
      - cd /etc/kubernetes/pki/etcd
      - sudo etcdctl --cacert ca.crt --cert server.crt --key server.key member list | cut -d, -f1 > /tmp/__FILE__.txt
    also:
      - ['kubectl exec -n kube-system etcd-controlplane -- etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key member list | cut -d, -f1 | ssh controlplane "cat > /tmp/__FILE__.txt"']
    wrong:
      - ['ssh controlplane "echo controlplane > /tmp/__FILE__.txt"']
  - id: dr-join-command
    title: kubeadm token create
    par_seconds: 29
    goal: On `controlplane`, write the full `kubeadm join` command for a new worker node, including the CA certificate hash, to `/tmp/__FILE__.sh`.
    tip: '`--print-join-command` prints the endpoint, a new token and the CA certificate hash. The token expires after 24 hours.'
    checks:
      - kind: host
        host: controlplane
        run:
          tokens: kubeadm token list -o json | jq -r 'select(.usages | index("authentication")) | .token'
          hash: openssl x509 -pubkey -noout -in /etc/kubernetes/pki/ca.crt | openssl pkey -pubin -outform der | sha256sum | cut -d' ' -f1
        conditions:
          - {that: '"/tmp/__FILE__.sh" in host.files && tokens.stdout.trim().split("\n").exists(t, t != "" && host.files["/tmp/__FILE__.sh"].text.matches("kubeadm join 172.30.1.2:6443 .*--token " + t))', expect: a kubeadm join command with a valid bootstrap token, found: '"/tmp/__FILE__.sh" in host.files ? (host.files["/tmp/__FILE__.sh"].text.trim() == "" ? "an empty file" : host.files["/tmp/__FILE__.sh"].text.trim()) : "/tmp/__FILE__.sh does not exist"'}
          - {that: '"/tmp/__FILE__.sh" in host.files && host.files["/tmp/__FILE__.sh"].text.contains("--discovery-token-ca-cert-hash sha256:" + hash.stdout.trim())', expect: the hash of the cluster's CA certificate, found: '"/tmp/__FILE__.sh" in host.files ? "the hash is missing or incorrect" : "/tmp/__FILE__.sh does not exist"'}
    solution:
      - ssh controlplane 'sudo kubeadm token create --print-join-command > /tmp/__FILE__.sh'
    wrong:
      - ['ssh controlplane "sudo kubeadm token create > /tmp/__FILE__.sh"']
      - ['ssh controlplane "echo kubeadm join 172.30.1.2:6443 --token $(sudo kubeadm token create) --discovery-token-unsafe-skip-ca-verification > /tmp/__FILE__.sh"']
  - id: dr-token-delete
    title: kubeadm token delete
    par_seconds: 19
    goal: On `controlplane`, delete the leaked bootstrap token `__TOKEN__.b5d2f8c1a7e3906d`. Do not delete other tokens.
    tip: The part before the dot is the token's ID. The token is stored in the Secret `bootstrap-token-ID` in `kube-system`.
    values:
      token: [a1b2c3, f00d42]
    prepare:
      - ssh controlplane kubeadm token create __TOKEN__.b5d2f8c1a7e3906d
      - ssh controlplane kubeadm token create 0dd1e5.0123456789abcdef
    checks:
      - kind: host
        host: controlplane
        run: {listed: kubeadm token list}
        conditions:
          - {that: '!listed.stdout.contains("__TOKEN__.")', expect: token __TOKEN__ deleted, found: '"the token still exists"'}
          - {that: 'listed.stdout.contains("0dd1e5.")', expect: token 0dd1e5 still present, found: '"the token was deleted"'}
    solution:
      - ssh controlplane sudo kubeadm token delete __TOKEN__
    also:
      - [kubectl delete secret -n kube-system bootstrap-token-__TOKEN__]
    wrong:
      - ['ssh controlplane "sudo kubeadm token list -o json | jq -r .token | xargs sudo kubeadm token delete"']
    exemptions:
      - {proof: findings, scripts: ['1'], reason: The token is only part of the name of its Secret.}
  - id: dr-certs-renew
    skills: [certificates]
    title: kubeadm certs renew
    par_seconds: 21
    goal: On `controlplane`, renew only the `__NAME__` certificate.
    tip: '`kubeadm certs check-expiration` lists the names. Restart the component afterward, so that it loads the certificate.'
    values:
      name: [apiserver-etcd-client, apiserver-kubelet-client, front-proxy-client]
    checks:
      - kind: host
        host: controlplane
        conditions:
          - {that: '["apiserver", "apiserver-etcd-client", "apiserver-kubelet-client", "front-proxy-client"].all(n, n == "__NAME__" || host.files["/etc/kubernetes/pki/__NAME__.crt"].certificates[0].notAfter > host.files["/etc/kubernetes/pki/" + n + ".crt"].certificates[0].notAfter)', expect: a later expiration date for __NAME__ only, found: '["apiserver", "apiserver-etcd-client", "apiserver-kubelet-client", "front-proxy-client"].map(n, n + " expires " + string(host.files["/etc/kubernetes/pki/" + n + ".crt"].certificates[0].notAfter))'}
    solution:
      - ssh controlplane sudo kubeadm certs renew __NAME__
    wrong:
      - [ssh controlplane sudo kubeadm certs renew all]
      - [ssh controlplane sudo kubeadm certs renew apiserver]
      - ['ssh controlplane "for name in apiserver-etcd-client apiserver-kubelet-client front-proxy-client; do sudo kubeadm certs renew \$name; done"']
  - id: dr-cert-end
    skills: [certificates]
    title: openssl x509 -enddate
    par_seconds: 36
    goal: On `controlplane`, write the line of `openssl` output that shows when `/etc/kubernetes/pki/__FILE__` expires to `/tmp/end.txt`.
    tip: '`-noout` omits the encoded certificate. `-subject`, `-issuer` and `-text` show other fields.'
    values:
      file: [apiserver.crt, ca.crt, front-proxy-client.crt]
    checks:
      - kind: host
        host: controlplane
        run: {end: openssl x509 -noout -enddate -in /etc/kubernetes/pki/__FILE__}
        conditions:
          - {that: '"/tmp/end.txt" in host.files && (host.files["/tmp/end.txt"].text.trim() == end.stdout.trim() || host.files["/tmp/end.txt"].text.trim() == "Not After : " + end.stdout.trim().substring(9))', expect: only the line with the certificate's expiration date, found: '"/tmp/end.txt" in host.files ? (host.files["/tmp/end.txt"].text.trim() == "" ? "an empty file" : host.files["/tmp/end.txt"].text.trim()) : "/tmp/end.txt does not exist"'}
    solution:
      - ssh controlplane 'sudo openssl x509 -noout -enddate -in /etc/kubernetes/pki/__FILE__ > /tmp/end.txt'
    also:
      - ['ssh controlplane "sudo openssl x509 -noout -text -in /etc/kubernetes/pki/__FILE__ | grep ''Not After'' > /tmp/end.txt"']
    wrong:
      - ['ssh controlplane "sudo openssl x509 -noout -startdate -in /etc/kubernetes/pki/__FILE__ > /tmp/end.txt"']
      - ['ssh controlplane "sudo openssl x509 -noout -dates -in /etc/kubernetes/pki/etcd/ca.crt > /tmp/end.txt"']
  - id: dr-apt-newest
    skills: [cluster-upgrade, host-preparation]
    title: apt-cache madison
    par_seconds: 35
    goal: On `node01`, write the latest available version of the `__PACKAGE__` package, as apt prints it, to `/tmp/newest.txt`.
    tip: '`apt-cache madison` lists the newest version first. Each Kubernetes minor version has its own package repository.'
    values:
      package: [kubeadm, kubelet]
    checks:
      - kind: host
        host: node01
        run: {newest: "apt-cache madison __PACKAGE__ | head -n 1 | tr -d ' ' | cut -d'|' -f2"}
        conditions:
          - {that: '"/tmp/newest.txt" in host.files && host.files["/tmp/newest.txt"].text.trim() == newest.stdout.trim()', expect: the full version string of the latest package, found: '"/tmp/newest.txt" in host.files ? (host.files["/tmp/newest.txt"].text.trim() == "" ? "an empty file" : host.files["/tmp/newest.txt"].text.trim()) : "/tmp/newest.txt does not exist"'}
    solution:
      - ssh node01
      - apt-cache madison __PACKAGE__
      - apt-cache madison __PACKAGE__ | awk 'NR == 1 {print $3}' > /tmp/newest.txt
    also:
      - ['ssh node01 "apt-cache policy __PACKAGE__ | awk ''/Candidate/ {print \$2}'' > /tmp/newest.txt"']
    wrong:
      - ['ssh node01 "dpkg-query -W __PACKAGE__ | cut -f2 > /tmp/newest.txt"']
  - id: dr-apt-hold
    skills: [cluster-upgrade, host-preparation]
    title: apt-mark hold
    par_seconds: 18
    goal: On `__NODE__`, hold the `kubelet` and `kubeadm` packages so that apt does not upgrade them.
    tip: '`apt-mark showhold` lists the held packages. Run `apt-mark unhold` before an upgrade, and hold them again afterward.'
    values:
      node: [node01, node02]
    prepare:
      - ssh __NODE__ apt-mark unhold kubelet kubeadm
    checks:
      - kind: host
        host: __NODE__
        conditions:
          - {that: host.packages.kubelet.held && host.packages.kubeadm.held, expect: kubelet and kubeadm on hold, found: '["kubeadm", "kubelet"].filter(p, !host.packages[p].held).map(p, p + " is not on hold")'}
    solution:
      - ssh __NODE__ sudo apt-mark hold kubelet kubeadm
    wrong:
      - [ssh __NODE__ sudo apt-mark hold kubectl kubelet]
      - [ssh __NODE__ sudo apt-mark unhold kubelet kubeadm]
  - id: dr-upgrade-plan
    skills: [cluster-upgrade]
    title: kubeadm upgrade plan
    par_seconds: 26
    goal: On `controlplane`, find the version to which kubeadm can upgrade the cluster, and write it to `/tmp/__FILE__.txt`.
    tip: '`kubeadm upgrade plan` does not upgrade anything. Near the end, it prints the `kubeadm upgrade apply` command.'
    prepare:
      - ssh controlplane 'apt-get install -y --allow-change-held-packages kubeadm=__K8S_LATEST__-1.1 && apt-mark hold kubeadm'
    checks:
      - kind: host
        host: controlplane
        run: {offered: "kubeadm upgrade plan 2>/dev/null | awk '/^.kubeadm upgrade/ {print $4}'"}
        conditions:
          - {that: '"/tmp/__FILE__.txt" in host.files && host.files["/tmp/__FILE__.txt"].text.trim().replace("v", "") == offered.stdout.trim().replace("v", "")', expect: the target version of the upgrade, found: '"/tmp/__FILE__.txt" in host.files ? (host.files["/tmp/__FILE__.txt"].text.trim() == "" ? "an empty file" : host.files["/tmp/__FILE__.txt"].text.trim()) : "/tmp/__FILE__.txt does not exist"'}
    solution:
      - ssh controlplane
      - sudo kubeadm upgrade plan
      - echo v__K8S_LATEST__ > /tmp/__FILE__.txt
    also:
      - ['ssh controlplane "kubeadm version -o short > /tmp/__FILE__.txt"']
    wrong:
      - ['ssh controlplane "kubelet --version | cut -d'' '' -f2 > /tmp/__FILE__.txt"']
  - id: dr-crictl-sandbox
    skills: [crictl]
    title: crictl pods
    par_seconds: 25
    goal: On `controlplane`, write the container runtime's Pod sandbox ID for `__PROGRAM__` to `/tmp/pod.txt`.
    tip: '`crictl pods` lists Pod sandboxes, and `crictl ps` lists containers. Neither ID is the Pod''s UID.'
    values:
      program: [kube-apiserver, kube-scheduler]
    checks:
      - kind: host
        host: controlplane
        run: {sandbox: crictl pods -q --no-trunc --name __PROGRAM__}
        conditions:
          - {that: '"/tmp/pod.txt" in host.files && host.files["/tmp/pod.txt"].text.trim().size() >= 12 && sandbox.stdout.startsWith(host.files["/tmp/pod.txt"].text.trim())', expect: the ID of the Pod sandbox, found: '"/tmp/pod.txt" in host.files ? (host.files["/tmp/pod.txt"].text.trim() == "" ? "an empty file" : host.files["/tmp/pod.txt"].text.trim()) : "/tmp/pod.txt does not exist"'}
    solution:
      - ssh controlplane 'sudo crictl pods -q --name __PROGRAM__ > /tmp/pod.txt'
    also:
      - ["ssh controlplane \"sudo crictl ps --name __PROGRAM__ | awk 'NR == 2 {print \\$(NF-2)}' > /tmp/pod.txt\""]
    wrong:
      - ['ssh controlplane "sudo crictl ps -q --name __PROGRAM__ > /tmp/pod.txt"']
      - ["kubectl get pod -n kube-system __PROGRAM__-controlplane -o jsonpath='{.metadata.uid}' | ssh controlplane 'cat > /tmp/pod.txt'"]
  - id: dr-apt-install
    skills: [cluster-upgrade, host-preparation]
    title: apt-get install
    par_seconds: 40
    goal: On `__NODE__`, upgrade only the held package `kubeadm` to version `__K8S_LATEST__-1.1`, and hold it again.
    tip: apt does not change a held package, so run `apt-mark unhold` first. `PACKAGE=VERSION` selects a version.
    values:
      node: [node01, node02]
    checks:
      - kind: host
        host: __NODE__
        conditions:
          - {that: host.packages.kubeadm.version == "__K8S_LATEST__-1.1", expect: kubeadm __K8S_LATEST__-1.1, found: host.packages.kubeadm.version}
      - kind: host
        host: __NODE__
        conditions:
          - {that: host.packages.kubeadm.held && host.packages.kubeadm.version == "__K8S_LATEST__-1.1", expect: a hold on the new version, found: 'host.packages.kubeadm.version + (host.packages.kubeadm.held ? " is held" : " is not held")'}
      - kind: host
        host: __NODE__
        conditions:
          - {that: '["kubelet", "kubectl"].all(p, host.packages[p].version == "__K8S_VERSION__-1.1")', expect: kubelet and kubectl unchanged, found: '["kubelet", "kubectl"].map(p, p + " " + host.packages[p].version)'}
    solution:
      - ssh __NODE__
      - sudo apt-mark unhold kubeadm
      - sudo apt-get install -y kubeadm=__K8S_LATEST__-1.1
      - sudo apt-mark hold kubeadm
    also:
      - [ssh __NODE__, sudo apt-get update, "sudo apt-get install -y --allow-change-held-packages kubeadm='__K8S_LATEST__-*'", sudo apt-mark hold kubeadm]
    wrong:
      - [ssh __NODE__ sudo apt-get install -y kubeadm=__K8S_LATEST__-1.1]
      - [ssh __NODE__ sudo apt-get install -y --allow-change-held-packages kubeadm kubelet]
  - id: dr-upgrade-node
    skills: [cluster-upgrade]
    title: kubeadm upgrade
    par_seconds: 20
    goal: On the worker node `__NODE__`, run the step of a cluster upgrade that updates the local kubelet configuration.
    tip: Only the first control plane node uses `upgrade apply`. All other nodes use another subcommand, which takes no version.
    values:
      node: [node01, node02]
    prepare:
      - ssh __NODE__ sed -i /rotateCertificates/s/true/false/ /var/lib/kubelet/config.yaml
    checks:
      - kind: host
        host: __NODE__
        conditions:
          - {that: 'host.files["/var/lib/kubelet/config.yaml"].yaml.rotateCertificates', expect: the cluster's kubelet configuration on __NODE__, found: '"the old configuration, with rotateCertificates: false"'}
    solution:
      - ssh __NODE__ sudo kubeadm upgrade node
    wrong:
      - [ssh __NODE__ sudo kubeadm upgrade apply v__K8S_VERSION__ -y]
  - id: dr-etcd-restore
    skills: [etcd-backup]
    title: etcdutl snapshot restore
    par_seconds: 35
    goal: On `controlplane`, restore the etcd snapshot `/srv/__SNAPSHOT__.db` to the new directory `/var/lib/etcd-__SNAPSHOT__`. You do not have to reconfigure etcd.
    tip: A restore only writes files, so it needs no certificates. Without `--data-dir`, it creates `default.etcd` in the working directory.
    prepare:
      - ssh controlplane 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /srv/__SNAPSHOT__.db'
      - kubectl create namespace after-backup
    checks:
      - kind: host
        host: controlplane
        run:
          saved: etcdutl snapshot status /srv/__SNAPSHOT__.db | cut -d, -f1
          restored: cd /var/lib/etcd-__SNAPSHOT__/member/wal 2> /dev/null && etcdutl snapshot status ../snap/db | cut -d, -f1
        conditions:
          - {that: 'restored.stdout != "" && restored.stdout == saved.stdout', expect: the restored data in /var/lib/etcd-__SNAPSHOT__, found: '"/var/lib/etcd-__SNAPSHOT__" in host.files ? "other content" : "the directory does not exist"'}
    solution:
      - ssh controlplane sudo etcdutl snapshot restore /srv/__SNAPSHOT__.db --data-dir /var/lib/etcd-__SNAPSHOT__
    also:
      - [ssh controlplane sudo etcdutl --data-dir=/var/lib/etcd-__SNAPSHOT__ snapshot restore /srv/__SNAPSHOT__.db --bump-revision 1000 --mark-compacted --name controlplane --initial-cluster controlplane=https://172.30.1.2:2380 --initial-advertise-peer-urls https://172.30.1.2:2380]
    wrong:
      - [ssh controlplane sudo etcdutl snapshot restore /srv/__SNAPSHOT__.db]
      - [ssh controlplane sudo cp -r /var/lib/etcd /var/lib/etcd-__SNAPSHOT__]
