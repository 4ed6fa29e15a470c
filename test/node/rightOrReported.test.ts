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
