// A command does what the real one does, or prints a notice. Each case is a root shell on the control plane node.
import { expect, it } from 'vitest';
import { initialClusterState } from '../practice/labs/learner.ts';
import { TerminalDriver } from '../terminalUser.ts';

const pods = `echo '[{"n":"a"},{"n":"b","env":[{"name":"MODE"}]}]' > pods.json`;
const apiServer = '/etc/kubernetes/manifests/kube-apiserver.yaml';
const limited = (name: string, memory: string): string =>
  `kubectl run ${name} --image=nginx --overrides='[{"op":"add","path":"/spec/containers/0/resources","value":{"limits":{"memory":"${memory}"}}}]' --override-type=json`;

const createCertManagerObject = (kind: string, spec: string): string =>
  `echo '{apiVersion: cert-manager.io/v1, kind: ${kind}, metadata: {name: x}, spec: {${spec}}}' | kubectl replace --force -f - > /dev/null`;
const createCertificate = (spec: string): string =>
  createCertManagerObject('Certificate', `secretName: s, issuerRef: {name: good}, dnsNames: [a], ${spec}`);

const cases: Record<string, string[]> = {
  'jq and yq': [
    pods,
    `jq -r '.[].env[]?.name' pods.json`,
    `jq -r '.[].n.x?, (.[].env[].name)?' pods.json`,
    `jq -Mc '[recurse | strings]' pods.json`,
    `jq '.[0].n.x // 1' pods.json`,
    `echo 'n: a' | yq '.n.x // 1'`,
    'jq --stream . pods.json; echo $?',
    'seq 2 | while read n; do jq -Mn $n; done; seq 2 | jq -Mnc [inputs]',
  ],
  'paths and updates in jq': [
    `jq -Mnc '[1, 2, 3] | .[-1] = 9, del(.[-1]), del(.[7]), .[1:]?, (try (.[-9] = 0) catch .)'`,
    `jq -Mnc '{a: null} | del(.a.b), del(.a[0]), .a[1:] = [1], (.a as $x | $x)'`,
    `jq -Mnc 'reduce (1, 2) as $i ([]; .), reduce ([1, 2], [3, 4]) as [$a, $b] (0; . - $a + $b), reduce (1, 2) as $i ({n: 1}; {n: (.n + $i)})'`,
    `jq -Mnc 'reduce (1, 2) as $i ({}; [$i] as [$k] | .["k\\($k)"] = 1), reduce (1, 2) as $i ([0]; [$i] + .), reduce (1, 2) as $i (9; . - $i)'`,
    `jq -Mnc --unbuffered '{a: 1} | [.[]], (try .[1:] catch "no slice")'; jq -n --stream-errors 1; jq -n --nope 1 2>&1 | head -1`,
  ],
  'copies of filler': [
    'echo 1234567890 > text; truncate -s 4 text; cat text; echo',
    'dd if=/dev/zero bs=1M count=2 2>/dev/null | wc -c; dd if=/dev/zero of=/dev/null bs=1M count=8 2>/dev/null; echo $?',
  ],
  'a kubelet configuration that is not UTF-8': [
    `printf '# \\xe9\\n' >> /var/lib/kubelet/config.yaml; systemctl restart kubelet; sleep 1`,
    `journalctl -u kubelet | grep -m 1 -o 'err=.*UTF.*'`,
  ],
  'echo as a boot command': [
    `printf '#!/bin/sh\\nsudo\\necho 1 > /proc/sys/net/ipv4/ip_forward\\n' > /etc/rc.local; chmod +x /etc/rc.local`,
    `echo 'echo booted > /tmp/log' >> /etc/rc.local`,
  ],
  'free beside a container that has not started': [
    `kubectl run none --image=ngnix --overrides='{"spec":{"nodeName":"controlplane"}}'; sleep 10`,
    `free | awk '/^Mem:/ { print ($3 > 0 && $3 < $2) }'`,
  ],
  'filler that a user cannot read': [
    'truncate -s 20M /tmp/big; chmod 600 /tmp/big; sudo -u candidate cp /tmp/big /tmp/copy; ls /tmp/copy',
  ],
  'logical operators in yq': [`echo 'n: a' | yq '(.n == "a" and .m == 1), (.m == 1 or .n == "a")'`],
  file: [`echo a > ascii; echo é > utf8; file ascii utf8`],
  'names and addresses': [
    `echo '::1 ip6-localhost ip6-loopback' >> /etc/hosts; getent hosts ip6-localhost ::1; getent ahostsv4 ip6-localhost`,
    `echo '192.0.2.9 printer' >> /etc/hosts; getent ahosts printer`,
    'getent hosts 192.0.2.1; echo $?; getent ahosts 192.0.2.1',
    'nslookup -type=ptr 10.96.0.1 10.96.0.10',
    'nslookup node01 nowhere; ip route get node01',
  ],
  'files for kubectl': [
    `printf '\\xff\\xfe\\x01' > data; kubectl create configmap c --from-file=data --dry-run=client -o yaml`,
    `kubectl create namespace a --dry-run=client -o yaml > a.yaml; kubectl create -f '*.yaml'`,
    `mkdir dir; mv a.yaml dir; kubectl get -f 'dir/*.yaml' -o name; kubectl get -f '/root/d*/a.yaml' -o name`,
    'kubectl apply -f - < /dev/null',
    `printf 'a: \\xff' > kustomization.yaml; kubectl kustomize`,
  ],
  'values for helm': [
    'replicas() { helm template web kiosk --repo http://charts.lab:8080 "$@" | grep replicas; }',
    `echo 'replicaCount: 2' | replicas -f -`,
    `echo 'replicaCount: 3' > values.yaml; replicas -f values.yaml`,
    'replicas -f http://charts.lab:8080/index.yaml',
    'replicas -f http://charts.lab:8080/values.yaml',
    'replicas -f http://nowhere.lab/values.yaml',
  ],
  'tools in a BusyBox container': [
    'kubectl run box --image=busybox -- sleep 600; sleep 15; box() { kubectl exec box -- sh -c "cd /tmp; $1"; }',
    `box 'dd if=/dev/zero of=big bs=1M count=2 2>/dev/null; : > big; wc -c < big'`,
    `box 'dd if=/dev/zero of=big bs=1M count=2 2>/dev/null; echo end >> big; wc -c < big; tail -c 4 big'`,
    `box 'dd if=/dev/zero of=/tmp bs=1M count=2; echo $?'`,
    `box 'nslookup -type=ptr 10.96.0.1'`,
    `box 'dd if=/dev/zero bs=4 count=2 2>/dev/null | wc -c'`,
    `box 'dd if=/dev/urandom of=key bs=16 count=1 2>/dev/null; wc -c < key; tr -d "\\000" < key | grep -c -m 1 ""'`,
  ],
  'a policy for incoming packets': ['iptables -P INPUT DROP'],
  'an empty address to advertise': [
    `sed -i 's/advertise-address=.*/advertise-address=/' ${apiServer}; sleep 40; kubectl get --raw /readyz; echo`,
  ],
  'a negative number in etcd': [
    'kubectl create priorityclass low --value=-2; pki=/etc/kubernetes/pki/etcd',
    'etcdctl --cacert $pki/ca.crt --cert $pki/server.crt --key $pki/server.key get /registry/priorityclasses/low --print-value-only | od -An -tx1 | tr -d "\\n" | grep -o "10 fe.* ff 01"',
  ],
  'a name to advertise': [
    `sed -i 's/advertise-address=.*/advertise-address=controlplane/' ${apiServer}; sleep 40`,
    'crictl logs $(crictl ps -a -q --name kube-apiserver | head -1) 2>&1 | tail -1',
  ],
  getopt: ['getopt ab: -a; echo $?'],
  'large files on a host': [
    'dd if=/dev/zero of=big bs=1M count=2 2>/dev/null; wc -c < big; md5sum big',
    'kubectl create configmap big --from-file=big',
    'echo keep > small; truncate -s 2M small; cp small copy; head -c 5 copy; stat -c %s copy',
    'fallocate -l 1G huge; md5sum huge',
  ],
  'large files in a container': [
    'kubectl run box --image=busybox -- sleep 600; sleep 15',
    `kubectl exec box -- sh -c 'dd if=/dev/zero of=/tmp/big bs=1M count=2 2>/dev/null; md5sum /tmp/big'`,
    `kubectl exec box -- sh -c 'echo text > /tmp/a; dd if=/tmp/a of=/tmp/b 2>/dev/null; cat /tmp/b'`,
  ],
  'the memory of Pods in free': [
    `used() { ssh node01 free -m | awk '/^Mem:/ { print $3 }'; }; before=$(used)`,
    `kubectl run hog --image=polinux/stress --overrides='{"spec":{"nodeName":"node01"}}' -- stress --vm 1 --vm-bytes 1500M --vm-hang 0; sleep 90`,
    'echo $((($(used) - before) / 100 * 100))',
  ],
  'a memory limit that kills the sandbox': [
    `${limited('tiny', '2Mi')}; ${limited('small', '32Mi')}; sleep 20`,
    `kubectl get pods --no-headers | awk '{ print $1, $3 }'`,
    `kubectl describe pod tiny | grep -o 'container init was.*' | uniq`,
  ],
  'cron jobs and boot commands': [
    `echo '@reboot swapoff -a' | crontab -`,
    `echo '* * * * * touch /tmp/backup' | crontab -`,
    `printf '#!/bin/sh\\nmodprobe overlay\\nexit 0\\n' > /etc/rc.local; chmod +x /etc/rc.local`,
    `sed -i '2a touch /tmp/booted' /etc/rc.local`,
  ],
  'a script in cron.daily': [
    `echo 'MAILTO=root' > /etc/cron.d/mail`,
    `echo '@reboot root swapoff -a' > /etc/cron.d/swap`,
    `echo 'touch /tmp/backup' > /etc/cron.daily/backup`,
  ],
  'sudoers rules': [
    `echo 'Defaults env_reset' > /etc/sudoers.d/env`,
    `echo 'ops ALL=(ALL) NOPASSWD: ALL' > /etc/sudoers.d/ops`,
    `echo 'ops ALL=(root) NOPASSWD: /usr/bin/systemctl' > /etc/sudoers.d/ops`,
  ],
  'a firewall rule for etcd': [
    'iptables -A INPUT -p tcp --dport 8080 -j DROP',
    'iptables -A INPUT -p tcp --dport 2379 -j DROP',
  ],
  'a firewall rule for all ports': [
    'iptables -A FORWARD -j DROP; iptables -A INPUT -p udp -j DROP; iptables -A INPUT -p tcp -j ACCEPT',
    'iptables -A OUTPUT -p tcp -j REJECT',
  ],
  'a firewall policy': ['iptables -P OUTPUT DROP'],
  'new ServiceAccount keys': ['rm /etc/kubernetes/pki/sa.*; kubeadm init phase certs sa 2> /dev/null'],
  'the keys of a new cluster': ['kubeadm reset -f > /dev/null 2>&1; kubeadm init > /dev/null 2>&1; echo $?'],
  'a kubelet without resolvConf': [
    'grep resolvConf /var/lib/kubelet/config.yaml; systemctl restart kubelet; sleep 5',
    'sed -i /^resolvConf/d /var/lib/kubelet/config.yaml; systemctl restart kubelet; sleep 5',
  ],
  'a loopback address to advertise': [
    `sed -i 's/advertise-address=.*/advertise-address=127.0.0.1/' ${apiServer}; sleep 40`,
  ],
  "an object that cert-manager's webhook rejects": [
    'kubectl apply -f https://github.com/cert-manager/cert-manager/releases/latest/download/cert-manager.yaml > /dev/null; sleep 60',
    `echo '{apiVersion: cert-manager.io/v1, kind: Issuer, metadata: {name: good}, spec: {selfSigned: {}}}' | kubectl create -f -`,
    `echo '{apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: bad}, spec: {secretName: s, issuerRef: {name: good}}}' | kubectl create -f -`,
    createCertManagerObject('Certificate', 'secretName: "", issuerRef: {name: good}'),
    createCertManagerObject('Certificate', 'secretName: s, issuerRef: {name: ""}'),
    ...[
      `commonName: ${'a'.repeat(65)}`,
      'ipAddresses: [10.0.0]',
      'duration: 30m',
      'renewBefore: 1h, renewBeforePercentage: 20',
      'renewBefore: 1m',
      'duration: 2h, renewBefore: 3h',
      'duration: 2h, renewBefore: 1h',
    ].map(createCertificate),
    createCertManagerObject('Issuer', ''),
    createCertManagerObject('Issuer', 'ca: {secretName: ""}'),
  ],
  'files that stand in for real ones': [
    'kubectl create secret generic s1 --from-literal=k=topsecretvalue; cd /var/lib/etcd/member',
    'grep -ac topsecretvalue snap/db snap/db; strings wal/*.wal | wc -l',
    'cp snap/db /tmp/a; cat /tmp/a > /tmp/b; sha256sum /tmp/a /tmp/b | cut -c-64 | uniq | wc -l; cat /tmp/b | grep -c secret',
  ],
  'programs and settings of a host': [
    'perl -e 1; csplit; vimdiff; k9s; apt-get install perl 2>&1 | tail -n 2',
    'timedatectl set-timezone Asia/Seoul; timedatectl set-timezone Asia/Soul',
    'mkdir d; touch d/f; chmod -Rv 755 d',
    "echo 'PermitRootLogin no' >> /etc/ssh/sshd_config; systemctl restart ssh",
    "mkdir /etc/containerd/conf.d; echo 'version = 3' > /etc/containerd/conf.d/a.toml",
  ],
  'another flag of an add-on whose flags are not recorded': [
    'kubectl run manager --image=quay.io/jetstack/cert-manager-controller:v1.18.2 -- --v=4 --bogus; sleep 20',
  ],
  "Kustomize's plugins and vars": [
    'vars',
    'transformers',
    'generators',
    'validators',
    'configurations',
    'crds',
    'buildMetadata',
  ].map((field) => `echo '${field}: [x]' > kustomization.yaml; kubectl kustomize`),
};

it.each(Object.entries(cases))('%s', async (_, lines) => {
  const user = new TerminalDriver(initialClusterState('kubeadm'));
  await user.session(['ssh controlplane', 'sudo -i']);
  let screen = '';
  for (const line of lines) screen += await user.type(line, { withNotices: true });
  expect(screen).toMatchSnapshot();
});

it('reports an unknown image in a task, unless its setup has named it', async () => {
  const user = new TerminalDriver({
    ...initialClusterState('kubeadm'),
    isSandbox: undefined,
    setupImages: ['shop/billing:1'],
  });
  const lines = [
    'kubectl run own --image=jonlabelle/network-tools; kubectl run fault --image=shop/billing:2; sleep 40',
    'kubectl get events --field-selector reason=NotSimulated --no-headers -o custom-columns=:involvedObject.name,:message',
  ];
  expect(await user.session(lines)).toMatchSnapshot();
});
