// Tests that etcd's state lives in its data directory: another directory yields another cluster, and switching back
// restores the original.
import { expect, it } from 'vitest';
import { packCluster, unpackCluster } from '#app/store/pack.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

const manifest = '/etc/kubernetes/manifests/etcd.yaml';
const root = 'root@controlplane:~#';

async function atControlPlane(): Promise<TerminalDriver> {
  const user = new TerminalDriver(initialClusterState('kubeadm'));
  for (const line of [
    'kubectl create ns atlas',
    'kubectl create deployment globe -n atlas --image=nginx',
    'sleep 30',
    'ssh controlplane',
    'sudo -i',
  ])
    await user.type(line);
  return user;
}

async function expectScreens(
  user: TerminalDriver,
  ...lines: readonly (readonly [line: string, screen: string])[]
): Promise<void> {
  for (const [line, screen] of lines) expect(await user.type(line)).toBe(`${root} ${line}\n${screen}`);
}

const asBefore = [
  ['kubectl get ns atlas; kubectl get nodes', /atlas +Active[\s\S]*node01 +Ready[\s\S]*node02 +Ready/],
  ['kubectl get pods -n atlas', /globe-\S+ +1\/1 +Running +0/],
] as const;

it('starts an empty cluster in an empty directory, and restores all data on switching back', {
  tags: ['nightly'],
}, async () => {
  const user = await atControlPlane();
  await expectScreens(
    user,
    [
      'ls /var/lib/etcd/member /var/lib/etcd/member/snap',
      '/var/lib/etcd/member:\nsnap  wal\n\n/var/lib/etcd/member/snap:\ndb\n',
    ],
    [
      `sed -i 's#path: /var/lib/etcd$#path: /var/lib/etcd-2#' ${manifest}; sleep 60; ls -d /var/lib/etcd*/member`,
      '/var/lib/etcd-2/member  /var/lib/etcd/member\n',
    ],
    // kubeadm's RBAC bindings were stored in the old data too.
    [
      'kubectl get ns',
      'Error from server (Forbidden): namespaces is forbidden: User "kubernetes-admin" cannot list resource "namespaces" in API group "" at the cluster scope\n',
    ],
    ['export KUBECONFIG=/etc/kubernetes/super-admin.conf', ''],
    [
      'kubectl get ns -o name',
      ['default', 'kube-node-lease', 'kube-public', 'kube-system'].map((name) => `namespace/${name}\n`).join(''),
    ],
    ['kubectl get nodes,pods,svc -A --no-headers | cut -c-42', 'default   service/kubernetes   ClusterIP  \n'],
    // A kubelet registers its Node once per start.
    [
      'systemctl restart kubelet; sleep 30; kubectl get nodes -o name; kubectl get pods -A --no-headers | wc -l',
      'node/controlplane\n4\n',
    ],
  );
  // No data is lost across a save and load.
  const again = new TerminalDriver(unpackCluster(packCluster(user.cluster.state)));
  for (const line of ['ssh controlplane', 'sudo -i']) await again.type(line);
  await expectScreens(again, [`sed -i 's#path: /var/lib/etcd-2$#path: /var/lib/etcd#' ${manifest}; sleep 60`, '']);
  for (const [line, screen] of asBefore) expect(await again.type(line)).toMatch(screen);
});

it("identifies data by the directory's contents, not its name", async () => {
  const user = await atControlPlane();
  await expectScreens(user, [
    `mv ${manifest} /root; sleep 30; mv /var/lib/etcd /srv/etcd; sed -i 's#path: /var/lib/etcd$#path: /srv/etcd#' etcd.yaml; mv etcd.yaml ${manifest}; sleep 200`,
    '',
  ]);
  for (const [line, screen] of asBefore) expect(await user.type(line)).toMatch(screen);
});

it('loses its data if the directory is not mounted from the host', async () => {
  const user = await atControlPlane();
  await expectScreens(
    user,
    [
      `sed -i 's#data-dir=.*#data-dir=/tmp/etcd#' ${manifest}; sleep 60; export KUBECONFIG=/etc/kubernetes/super-admin.conf; kubectl create ns brief; ls /tmp/etcd`,
      "namespace/brief created\nls: cannot access '/tmp/etcd': No such file or directory\n",
    ],
    [
      'crictl stop $(crictl ps -q --name etcd) > /dev/null; sleep 60; kubectl get ns brief',
      'Error from server (NotFound): namespaces "brief" not found\n',
    ],
    [`sed -i 's#data-dir=.*#data-dir=/var/lib/etcd#' ${manifest}; sleep 60`, ''],
  );
  for (const [line, screen] of asBefore) expect(await user.type(line)).toMatch(screen);
});
