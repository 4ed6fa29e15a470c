// Real programs, packages, charts, images and sites that the lab does not simulate, or simulates only in part. A name is
// looked up here only after a command has failed, so a name that is not listed is treated as the user's mistake.

const words = (text: string): string[] => text.trim().split(/\s+/);

/** Programs of a host that most images lack, grouped by what the lab offers instead. */
export const hostPrograms: readonly (readonly [names: readonly string[], alternative: string])[] = [
  [
    words('docker docker-compose dockerd podman buildah buildctl skopeo crane'),
    'Use crictl, ctr or nerdctl on a node. Images cannot be built.',
  ],
  [
    words('kind minikube k3s k3d k0s microk8s kops eksctl clusterctl talosctl vagrant'),
    'Use the cluster that is already running, or kubeadm.',
  ],
  [words('kustomize'), 'Use "kubectl kustomize" or "kubectl apply -k".'],
  [words('kubectx kubens'), 'Use "kubectl config use-context" or "kubectl config set-context --current --namespace".'],
  [
    words('k9s stern kubetail kubecolor oc'),
    'Use kubectl. To connect the real program on your computer, run "cka-lab serve".',
  ],
  [words('argocd calicoctl cilium cmctl flux hubble istioctl kyverno linkerd velero'), 'Use kubectl or helm.'],
  [words('mkcert'), 'Use openssl.'],
  [words('git gh'), 'Clone the repository on your computer, and copy it with "cka-lab scp -r".'],
  [words('brew dnf snap yum'), 'Use apt-get.'],
  [words('emacs ex nvim rview vimtutor'), 'Use vim or nano.'],
  [words('vimdiff'), 'Use diff.'],
  [words('perl'), 'Use sed or awk.'],
  [words('reset tset'), 'Use clear. To restart a lab, run "cka-lab reset".'],
  [words('getopt'), 'Use the getopts builtin.'],
  [words('fc'), 'To edit a command, press Ctrl-X Ctrl-E.'],
  [words('bind compgen'), ''],
  [words('screen tmux'), 'Open another terminal.'],
  [words('htop iostat mpstat'), 'Use top, ps or vmstat.'],
  [words('siege wrk'), 'Run curl or wget in a loop.'],
  [words('nmap socat'), 'Use nc.'],
  [words('unzip zip'), 'Use tar or gzip.'],
  [words('bridge brctl'), 'Use "ip link" or arp.'],
  [words('lsns'), 'Use "crictl inspectp" to see the namespaces of a Pod.'],
  [words('rsync'), 'Use scp or cp.'],
  [words('firewall-cmd ip6tables iptables-restore nft ufw'), 'Use iptables.'],
  [
    words(`aa-status ansible ansible-playbook apparmor_parser aws az chronyc conftest conntrack cosign dos2unix
      ebtables ethtool falco gcc gcloud go grype helmfile htpasswd ipset iscsiadm java kube-bench kube-score kubeconform
      kubeseal kubesec make npm opa pip pip3 runsc showmount skaffold sops ssh-copy-id strace syft terraform
      gpasswd groupmod kubebuilder node pager ssh-keyscan sshpass trivy`),
    '',
  ],
  // The rest of Debian 12's essential packages.
  [
    words(`add-shell addpart agetty b2sum basenc bashbug blkdiscard blkzone blockdev captoinfo chcon chcpu chmem
      choom chrt clear_console csplit ctrlaltdel dash deb-systemd-helper deb-systemd-invoke delpart diff3 dir
      dircolors dnsdomainname domainname dpkg-deb dpkg-divert dpkg-fsys-usrunmess dpkg-maintscript-helper
      dpkg-realpath dpkg-split dpkg-statoverride dpkg-trigger factor faillog findfs fmt fsck fsck.cramfs
      fsck.minix fsfreeze fstab-decode fstrim getconf getty gzexe hardlink hostid i386 iconv iconvconfig infocmp
      infotocap installkernel invoke-rc.d ipcmk ipcrm ipcs ischroot isosize killall5 lastb lastlog ld.so
      ldattach ldconfig ldd link linux32 linux64 locale localedef login logname lsipc lslocks lslogins lsmem
      mcookie md5sum.textutils mesg mkfs mkfs.bfs mkfs.cramfs mkfs.minix mountpoint namei newgrp nisdomainname
      nologin partx pathchk perl5.36.0 pinky pivot_root pldd pr prlimit ptx rbash readprofile remove-shell
      rename.ul resizepart rgrep rmt-tar rtcwake run-parts runcon runuser savelog script scriptlive scriptreplay
      sdiff setarch setpriv setterm sg start-stop-daemon stdbuf sulogin sum swaplabel switch_root tabs tarcat
      tempfile tic toe tsort tzselect uclampset uncompress update-alternatives update-passwd update-rc.d
      update-shells users utmpdump vdir wall wdctl which.debianutils wipefs x86_64 ypdomainname zcmp zdiff zdump
      zforce zic zless zmore znew zramctl`),
    '',
  ],
];

/** Programs of the base system, which nearly every host and image has. */
export const basePrograms: readonly string[] = words(`addgroup adduser blkid chpasswd chroot flock ionice
  logger losetup mkfifo mknod nsenter passwd renice shred stty systemd-analyze taskset unshare`);

export const kubectlPlugins: readonly string[] = words(
  'argo cert-manager convert ctx ingress-nginx krew neat node-shell ns stern tree view-secret who-can',
);

/** Packages of Debian and of vendors' repositories. */
export const packages: readonly string[] = words(`acl ansible apache2 apparmor apparmor-utils aptitude at auditd awscli
  bat buildah btop cmake cri-o default-jdk default-jre default-mysql-client dnsmasq docker-buildx-plugin docker-compose
  docker-compose-plugin emacs etcd etcd-server fail2ban falco fd-find firewalld fish fzf g++ gcc gh golang
  golang-go helm httpie iftop iotop iperf iperf3 iptables-persistent iputils-arping iputils-tracepath keepalived kubectx
  libnss3-tools lvm2 lynx mariadb-client mariadb-server mkcert moreutils mtr mysql-client mysql-server ncat ncdu neovim
  nfs-kernel-server nftables nginx nodejs npm ntp parted perl perl-base pipx podman postgresql postgresql-client python3-venv
  python3-yaml redis redis-server redis-tools ripgrep ruby shellcheck siege skopeo snapd sqlite3 sshpass stress stress-ng
  terraform trivy tshark ufw uuid-runtime whois wireguard wrk xfsprogs yamllint zsh`);

/** Charts that the real counterparts of the simulated chart repositories have. */
export const charts: readonly string[] = words(`airflow alertmanager alloy argo-events argo-rollouts argo-workflows
  argocd-apps argocd-image-updater cassandra cert-manager-csi-driver consul contour drupal elasticsearch etcd external-dns
  fluent-bit fluentd ghost harbor jenkins joomla kafka keycloak kibana kube-prometheus kube-state-metrics loki loki-stack
  mariadb mariadb-galera memcached mimir-distributed minio mongodb moodle nats nginx-ingress-controller node-exporter
  phpmyadmin postgresql-ha prometheus-adapter prometheus-blackbox-exporter prometheus-node-exporter prometheus-pushgateway
  promtail rabbitmq redis-cluster sealed-secrets tempo thanos tomcat traefik-crds trust-manager valkey vault zookeeper`);

/** Image repositories, without `docker.io/` and `library/`. */
export const images: readonly string[] = words(`amazon/aws-cli amazoncorretto aquasec/kube-bench aquasec/trivy
  bitnami/kafka bitnami/mariadb bitnami/mongodb bitnami/mysql bitnami/rabbitmq bitnami/redis bitnami/wordpress clickhouse
  couchbase couchdb eclipse-mosquitto elixir erlang falcosecurity/falco gcc gcr.io/distroless/base
  gcr.io/distroless/static gcr.io/distroless/static-debian12 gcr.io/kaniko-project/executor
  ghcr.io/fluxcd/source-controller ghcr.io/kedacore/keda ghcr.io/kyverno/kyverno gitea/gitea gitlab/gitlab-ce
  google/cloud-sdk gradle grafana/alloy grafana/k6 grafana/loki grafana/promtail grafana/tempo influxdb istio/pilot
  istio/proxyv2 jaegertracing/all-in-one jetty jimmidyson/configmap-reload kong logstash maven
  mcr.microsoft.com/dotnet/aspnet mcr.microsoft.com/dotnet/sdk mcr.microsoft.com/mssql/server mediawiki neo4j
  nvidia/cuda odoo ollama/ollama openresty/openresty oraclelinux otel/opentelemetry-collector
  otel/opentelemetry-collector-contrib percona prom/alertmanager prom/blackbox-exporter prom/pushgateway pytorch/pytorch
  quay.io/cilium/cilium quay.io/keycloak/keycloak quay.io/prometheus/alertmanager redmine
  registry.access.redhat.com/ubi8/ubi registry.access.redhat.com/ubi9/ubi registry.k8s.io/autoscaling/cluster-autoscaler
  registry.k8s.io/descheduler/descheduler registry.k8s.io/dns/k8s-dns-node-cache
  registry.k8s.io/external-dns/external-dns
  registry.k8s.io/git-sync/git-sync registry.k8s.io/kube-state-metrics/kube-state-metrics
  registry.k8s.io/sig-storage/nfs-subdir-external-provisioner rust solr telegraf tensorflow/tensorflow valkey/valkey
  varnish velero/velero`);

/** Domains that guides download from. Each includes its subdomains. */
export const sites: readonly string[] =
  words(`amazonaws.com artifacthub.io baltocdn.com bit.ly bitbucket.org bitnami.com cert-manager.io
  buildkite.com cilium.io crossplane.io debian.org docker.com docker.io elastic.co external-secrets.io falco.org filippo.io fluxcd.io
  gcr.io ghcr.io git.io github.com github.io githubusercontent.com gitlab.com gitlab.io go.dev golang.org googleapis.com
  grafana.com hashicorp.com helm.sh httpbin.org ifconfig.me istio.io jenkins.io jetstack.io k0s.sh k3s.io k8s.io
  killercoda.com knative.dev konghq.com kubernetes.io kyverno.io linkerd.io longhorn.io microsoft.com min.io nginx.com
  nginx.org npmjs.org projectcalico.org projectcontour.io pypi.org quay.io rancher.com rancher.io rke2.io rook.io
  strimzi.io tigera.io traefik.io ubuntu.com`);
