// Tests that components honor their flags and configuration. Each row gives a setting and a command that shows its
// effect.
import { expect, it } from 'vitest';
import { initialClusterState } from '../practice/labs/learner.ts';
import { TerminalDriver } from '../terminalUser.ts';

async function typedOn(host: string, lines: readonly string[]): Promise<string> {
  const user = new TerminalDriver(initialClusterState('kubeadm'));
  for (const line of [`ssh ${host}`, 'sudo -i']) await user.type(line);
  let last = '';
  for (const line of lines) last = (await user.type(line)).slice(`root@${host}:~# ${line}\n`.length);
  return last;
}

const config = '/var/lib/kubelet/config.yaml';
const kubectl = 'kubectl --kubeconfig /etc/kubernetes/kubelet.conf';
const extra = (args: string): string =>
  `echo 'KUBELET_EXTRA_ARGS=${args}' > /etc/default/kubelet; systemctl restart kubelet; sleep 15`;
const ofNode = (path: string): string => `${kubectl} get node node01 -o jsonpath='{${path}}{"\\n"}'`;

it.each([
  [
    'kubeReserved and systemReserved',
    `printf 'kubeReserved: {cpu: 100m, memory: 1Gi}\\nsystemReserved: {cpu: 200m}\\n' >> ${config}; systemctl restart kubelet; sleep 5`,
    '.status.allocatable.cpu} {.status.allocatable.memory',
    '1700m 23532752Ki',
  ],
  [
    'evictionHard',
    `printf 'evictionHard: {memory.available: 500Mi}\\n' >> ${config}; systemctl restart kubelet; sleep 5`,
    '.status.allocatable.memory} {.status.allocatable.ephemeral-storage',
    '24171728Ki 270553174016',
  ],
  [
    'a configuration that it has not read yet',
    `printf 'maxPods: 7\\n' >> ${config}; sleep 60`,
    '.status.allocatable.pods',
    '110',
  ],
] as const)("the kubelet's %s", async (_, line, path, value) => {
  expect(await typedOn('node01', [line, ofNode(path)])).toBe(`${value}\n`);
});

it('a node applies its configured labels and taints when it registers', async () => {
  const user = new TerminalDriver(initialClusterState('kubeadm'));
  const screens: string[] = [];
  for (const line of [
    'kubectl delete node node01',
    'ssh node01 "echo KUBELET_EXTRA_ARGS=\\"--node-labels=disk=ssd --register-with-taints=a=b:NoSchedule\\" | sudo tee /etc/default/kubelet; sudo systemctl restart kubelet; sleep 15"',
    `kubectl get node node01 -L disk --no-headers | awk '{print $2, $6}'`,
    `kubectl get node node01 -o jsonpath='{.spec.taints[?(@.key=="a")]}{.spec.podCIDR}{"\\n"}'`,
  ])
    screens.push((await user.type(line)).split('\n').slice(1).join('\n'));
  expect(screens.slice(2)).toEqual(['Ready ssd\n', '{"effect":"NoSchedule","key":"a","value":"b"}10.244.3.0/24\n']);
});

it('a kubelet cannot assign itself a node role label', async () => {
  const screen = await typedOn('node01', [
    extra('--node-labels=node-role.kubernetes.io/worker='),
    "journalctl -u kubelet -o cat | grep -A1 'err=<' | tail -n 1 | cut -c 1-170",
  ]);
  expect(screen).toBe(
    "        failed to validate kubelet flags: unknown 'kubernetes.io' or 'k8s.io' labels specified with --node-labels: [node-role.kubernetes.io/worker]\n",
  );
});

const manifest = (program: string): string => `/etc/kubernetes/manifests/${program}.yaml`;
/** Returns a command that replaces one of a component's flags, which restarts it. */
const setFlagCommand = (program: string, flag: string): string =>
  `sed -i '/- ${flag.split('=')[0]}=/d; s#^    - ${program}$#&\\n    - ${flag}#' ${manifest(program)}; sleep 40`;
const manager = 'kube-controller-manager';

it.each([
  [
    '--node-monitor-grace-period=16s',
    ['ssh node01 systemctl stop kubelet; sleep 18', "kubectl get node node01 --no-headers | awk '{print $2}'"],
    'NotReady\n',
  ],
  ...[40, 50].map(
    (seconds) =>
      [
        // Older courses teach 40 seconds. The other flag leaves the default.
        seconds === 40 ? '--node-monitor-grace-period=40s' : '--v=0',
        [
          'ssh node01 systemctl stop kubelet; sleep 90',
          `renewed=$(kubectl get lease node01 -n kube-node-lease -o jsonpath='{.spec.renewTime}')`,
          `lost=$(kubectl get node node01 -o jsonpath='{.status.conditions[?(@.type=="Ready")].lastTransitionTime}')`,
          'echo $((($(date -d $lost +%s) - $(date -d $renewed +%s)) / 10 * 10))',
        ],
        `${seconds}\n`,
      ] as const,
  ),
  [
    '--terminated-pod-gc-threshold=2',
    [
      'for i in 1 2 3 4; do kubectl run p$i --image=busybox --restart=Never -- true; done; sleep 60',
      'kubectl get pods --no-headers | wc -l',
    ],
    '2\n',
  ],
  [
    '--controllers=*,-deployment',
    ['kubectl create deployment web --image=nginx; sleep 10', 'kubectl get rs'],
    'No resources found in default namespace.\n',
  ],
  [
    '--cluster-cidr=10.244.0.0/16,fd00:10:244::/48',
    [
      'kubectl delete node node01; ssh node01 systemctl restart kubelet; sleep 15',
      `kubectl get node node01 -o jsonpath='{.spec.podCIDRs}{"\\n"}'`,
    ],
    '["10.244.3.0/24","fd00:10:244::/64"]\n',
  ],
  [
    '--controllers=*,-nosuch',
    [`crictl logs $(crictl ps -aq --name ${manager} | head -n 1) 2>&1 | tail -n 1 | cut -d] -f2`],
    ' "command failed" err="\\"nosuch\\" is not in the list of known controllers"\n',
  ],
] as const)(`${manager} %s`, async (flag, lines, screen) => {
  expect(await typedOn('controlplane', [setFlagCommand(manager, flag), ...lines])).toBe(screen);
});

const apiserver = manifest('kube-apiserver');
const journal = (word: string): string =>
  `journalctl -u kubelet -o cat --no-pager | grep '${word}' | tail -n 1 | cut -d] -f2-`;
const client = '/etc/kubernetes/kubelet.conf';

it.each([
  [
    'controlplane',
    'the API server listens where it is told',
    `sed -i 's/secure-port=6443/secure-port=6444/' ${apiserver}; sleep 30; kubectl get nodes 2>&1 | tail -n 1; kubectl get nodes --server https://172.30.1.2:6444 --no-headers | wc -l`,
    'The connection to the server 172.30.1.2:6443 was refused - did you specify the right host or port?\n3\n',
  ],
  [
    'controlplane',
    'a manifest without containers',
    `sed -i 's/^spec:/specs:/' ${apiserver}; sleep 1; ${journal('manifest file')}`,
    ` "Could not process manifest file" err="invalid pod: [spec.containers: Required value]" path="${apiserver}"\n`,
  ],
  [
    'controlplane',
    'a static pod that asks for more than there is',
    `sed -i 's/cpu: 250m/cpu: 250/' ${apiserver}; sleep 5; ${journal('Failed to admit')} | grep -o 'res: cpu'`,
    'res: cpu\n',
  ],
  [
    'node01',
    'a client certificate that is none',
    `echo hello > /var/lib/kubelet/pki/kubelet-client-current.pem; systemctl restart kubelet; ${journal('command failed')}`,
    ' "command failed" err="failed to run Kubelet: unable to load bootstrap kubeconfig: stat /etc/kubernetes/bootstrap-kubelet.conf: no such file or directory"\n',
  ],
  [
    'node01',
    'an authority that is none',
    `sed -i 's/authority-data: .*/authority-data: aGVsbG8=/' ${client}; systemctl restart kubelet; ${journal('command failed')}`,
    ' "command failed" err="failed to run Kubelet: failed to initialize kubelet client: unable to load root certificates: unable to parse bytes as PEM block"\n',
  ],
  [
    'node01',
    'a network configuration that cannot be read',
    `echo '{' > /etc/cni/net.d/10-bridge.conflist; sleep 20; ${kubectl} get node node01 --no-headers | awk '{print $2}'`,
    'NotReady\n',
  ],
] as const)('%s: %s', async (host, _, line, screen) => {
  expect(await typedOn(host, [line])).toBe(screen);
});

it.each([
  [
    'careless',
    'for s in careless nobody; do kubectl run $s --image=nginx --overrides=\'{"spec": {"schedulerName": "\'$s\'"}}\' > /dev/null; done; sleep 20; kubectl get pods --no-headers | awk \'{print $1, $3}\'',
    'careless Running\nnobody Pending\n',
  ],
  [
    'careless, sloth: 1',
    'crictl logs $(crictl ps -aq --name kube-scheduler | head -n 1) 2>&1 | grep -o "unknown field.*"',
    'unknown field \\"profiles[0].sloth\\""\n',
  ],
] as const)('the scheduler has the profile {schedulerName: %s}', async (profile, line, screen) => {
  const file = '/etc/kubernetes/scheduler.yaml';
  const written = `printf 'apiVersion: kubescheduler.config.k8s.io/v1\\nkind: KubeSchedulerConfiguration\\nclientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}\\nprofiles: [{schedulerName: ${profile}}]\\n' > ${file}`;
  const mounted = `sed -i '/[pP]ath: /s#/scheduler.conf##; s#FileOrCreate#Directory#' ${manifest('kube-scheduler')}`;
  expect(
    await typedOn('controlplane', [written, mounted, setFlagCommand('kube-scheduler', `--config=${file}`), line]),
  ).toBe(screen);
});
