// The common spellings of the inspection commands on a control plane node, grouped by what their output must contain.
const pki = '/etc/kubernetes/pki';
const etcd = '/etc/kubernetes/manifests/etcd.yaml';

/** Each group has a command, a pattern for its output, and its arguments, separated by ` ; ` or a newline. */
type SpellingGroup = readonly [command: string, expected: RegExp, argumentLists: string];

const groups: readonly SpellingGroup[] = [
  [
    'ps',
    /\/usr\/bin\/kubelet .*--config=/,
    `aux ; -aux ; -axu ; -auxww ; auxww ; -auxf ; -ax ; ax ; -x ; -ux ; -a -u -x ; -axf ; axjf ; -efx ; -aux --sort=-%mem
    -ef ; -aef ; -Af ; -eF ; -efl ; -elf ; -efj ; -ef f ; -ewwf ; -fu root ; -fC kubelet ; -eO user
    -eo pid,ppid,cmd,%mem ; -axo pid,args ; -o cmd= -p $(pidof kubelet) ; $(pidof kubelet)`,
  ],
  ['ps', / kubelet$/m, '-e ; -A ; -el ; -ely ; -ejH ; auxc ; -C kubelet ; -u root ; -axo pid,comm'],
  ['ps', /^(?!.*kubelet).* ps\b/s, 'a ; -a ; u ; -u ; -au ; axr'],
  ['pgrep', /^\d+ \S*kubelet/m, '-a kubelet ; -l kubelet ; -fa /usr/bin/kubelet'],
  [
    'ss',
    /:6443 .*kube-apiserver/,
    `-tulpn ; -ntlp ; -plnt ; -tanp ; -Htlnp ; -6 -tlnp ; --tcp --listening --numeric --processes ; -ltnp 'sport = :6443'
    -ltnp sport = 6443 ; -ltnp src :6443 ; -tnp state listening ; -tnp state all ; -tnp exclude established
    -ltnp 'sport > :6000 and sport < :7000' ; -ltnp not sport = :22`,
  ],
  [
    'ss',
    /127\.0\.0\.1:2379/,
    `-tn ; -tn dst :2379 ; -tn dst 127.0.0.1:2379 ; -tn dst 127.0.0.0/8 ; -tn state established ; -4 -tln
    -tn state established '( dport = :2379 or sport = :2379 )'`,
  ],
  ['netstat', /:6443 .*kube-apiserver/, '-tulpn ; -nplt ; -natp ; -plant ; -ltp ; --listening --tcp --programs'],
  ['netstat', /172\.30\.1\.1 .* eth0/, '-r ; -rn ; -nr'],
  [
    'ip',
    /eth0.*172\.30\.1\.2\/24/s,
    'a ; addr ; addr show eth0 ; a s eth0 ; address show dev eth0 ; -4 a ; -br a ; -br -c a ; -o -4 addr show',
  ],
  ['ip', /eth0.*UP/, 'l ; link ; link show eth0 ; -brief link'],
  ['ip', /via 172\.30\.1\.1/, 'r ; route list ; route show default ; route get 8.8.8.8 ; route show dev eth0'],
  [
    'systemctl',
    /Active: active \(running\)/,
    `status kubelet ; status kubelet.service --no-pager -l ; -l status kubelet ; status 'kube*' ; status kubelet -n 3`,
  ],
  [
    'systemctl',
    /kubelet\.service +(loaded active|enabled)/,
    `list-units --type=service ; list-units --type service --state running ; list-units -t service --all
    list-units 'kube*' ; --type=service ; list-unit-files ; list-unit-files --state=enabled`,
  ],
  ['systemctl', /10-kubeadm\.conf/, 'cat kubelet ; show kubelet ; show kubelet -p DropInPaths -p FragmentPath'],
  ['systemctl', /^(active|enabled)$/m, 'is-active kubelet ; is-enabled kubelet ; show -p ActiveState --value kubelet'],
  [
    'journalctl',
    /controlplane kubelet\[\d+\]/,
    `-u kubelet ; -xeu kubelet ; -xe ; -u kubelet.service -n 2 --no-pager ; --unit=kubelet -r ; -u 'kube*' ; -t kubelet
    -u kubelet -u containerd ; -u kubelet --since '1 year ago' ; -u kubelet -S -100d ; -u kubelet -b ; -u kubelet -p info
    -u kubelet -g Started ; -u kubelet -o short-iso ; _SYSTEMD_UNIT=kubelet.service ; _COMM=kubelet ; /usr/bin/kubelet`,
  ],
  [
    'crictl',
    /Running +etcd /,
    `ps ; ps -a ; ps --all --name etcd ; ps --state running ; ps -s Running ; ps --namespace kube-system ; ps --no-trunc
    ps --label io.kubernetes.pod.namespace=kube-system ; ps --pod $(crictl pods -q --name etcd)
    -r unix:///run/containerd/containerd.sock ps ; --runtime-endpoint unix:///var/run/containerd/containerd.sock ps`,
  ],
  ['crictl', /Ready +etcd-controlplane/, 'pods ; pods --namespace kube-system ; pods --state ready'],
  ['crictl', /registry\.k8s\.io\/etcd/, 'images ; img ; image ls ; inspect $(crictl ps -q --name etcd)'],
  [
    'find /etc/kubernetes',
    /manifests\/etcd\.yaml/,
    String.raw`-name '*.yaml' ; -type f -iname '*ETCD*' ; -name '*.yml' -o -name '*.yaml' ; -maxdepth 2 -type f ; -size +1k
    -path '*etcd*' -not -name '*.key' ; -perm 600 ; -mtime -10000 ; -regex '.*\.yaml' ; -name etcd.yaml -ls
    -name etcd.yaml -exec ls -l {} + ; -printf '%p %m\n'`,
  ],
  [
    'grep',
    /\/var\/lib\/etcd/,
    String.raw`-r data-dir /etc/kubernetes/manifests ; -rnw /etc/kubernetes/manifests -e data-dir ; -A2 -i DATA-DIR ${etcd}
    -2 data-dir ${etcd} ; -- --data-dir ${etcd} ; '\-\-data-dir' ${etcd} ; 'data-dir\|other' ${etcd} ; -E 'data-dir|other' ${etcd}
    -oP 'data-dir=\K.*' ${etcd} ; -r --include='*.yaml' data-dir /etc/kubernetes ; --color=auto -m1 data-dir ${etcd}`,
  ],
  [
    'df',
    /^\/dev\/vda1 .*% \/$/m,
    '-h ; -hT ; -h /var/lib/kubelet ; -h . ; -i ; -H ; -m ; -P / ; -t ext4 ; -h -x tmpfs',
  ],
  ['free', /^Mem: +\d/m, '-h ; -m ; -g ; -b ; -mt'],
  [
    'openssl x509',
    /CN ?= ?kube-apiserver/,
    `-in ${pki}/apiserver.crt -text -noout ; --noout --text --in ${pki}/apiserver.crt ; -noout -subject < ${pki}/apiserver.crt
    -noout -subject -nameopt RFC2253 -in ${pki}/apiserver.crt`,
  ],
  [
    `openssl x509 -noout -in ${pki}/apiserver.crt`,
    /notAfter=|DNS:kubernetes/,
    '-dates ; -enddate ; -ext subjectAltName',
  ],
  [
    'openssl',
    /: OK$|key ok$/m,
    `verify -CAfile ${pki}/ca.crt ${pki}/apiserver.crt ; rsa -check -noout -in ${pki}/ca.key`,
  ],
  ['kubelet', /^ +--max-pods int32 +\(default 110\)$/m, '-h ; --help'],
];

export const spellings = groups.flatMap(([command, expected, argumentLists]) =>
  argumentLists.split(/ ; |\n +/).map((args) => ({ line: `${command} ${args}`, expected })),
);

/** These have an answer on a real node that the lab cannot give in full. */
export const reportedSpellings = `ps -eLf ; ps -eT ; ps axv ; ss -lx ; ss -lnp ; netstat -lx ; netstat -anp ; netstat -i
  ip -6 a ; ip -s link ; ip neigh ; systemctl show kubelet -p MemoryCurrent ; df -BG ; free -wh ; netstat -ltpe`.split(
  / ; |\n +/,
);
