// Tests a three-member etcd cluster: it survives losing one member and stalls on losing two. Members can be removed and
// added as learners.
import { expect, it } from 'vitest';
import { packCluster, unpackCluster } from '#app/store/pack.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

const pki = '/etc/kubernetes/pki/etcd';
const manifest = '/etc/kubernetes/manifests/etcd.yaml';

async function atControlPlane(state = initialClusterState('ha')): Promise<TerminalDriver> {
  const user = new TerminalDriver(state);
  await user.session([
    'ssh controlplane',
    'sudo -i',
    `export ETCDCTL_CACERT=${pki}/ca.crt ETCDCTL_CERT=${pki}/server.crt ETCDCTL_KEY=${pki}/server.key`,
  ]);
  return user;
}

async function expectScreens(
  user: TerminalDriver,
  ...lines: readonly (readonly [line: string, screen: string])[]
): Promise<void> {
  for (const [line, screen] of lines) expect((await user.type(line)).replace(/^[^\n]*\n/, ''), line).toBe(screen);
}

const stop = (number: number): string => `ssh controlplane${number} mv ${manifest} /root/`;
const start = (number: number): string => `ssh controlplane${number} mv /root/etcd.yaml ${manifest}`;

it('needs a quorum of two out of three', async () => {
  const user = await atControlPlane();
  await expectScreens(
    user,
    [
      `${stop(3)}; sleep 20; etcdctl put city Trieste; kubectl create ns one; etcdctl endpoint health --cluster 2>&1 | grep -c 'is healthy'`,
      'OK\nnamespace/one created\n2\n',
    ],
    [
      `${stop(2)}; sleep 20; etcdctl put city Udine 2>&1 | tail -n 1; etcdctl get city --consistency=s`,
      'Error: context deadline exceeded\ncity\nTrieste\n',
    ],
    [
      "curl -sk https://127.0.0.1:6443/livez | grep -v '^.+'; curl -s http://127.0.0.1:2381/health",
      '[-]etcd failed: reason withheld\nlivez check failed\n{"health":"false","reason":"RAFT NO LEADER"}\n',
    ],
  );
  const again = await atControlPlane(unpackCluster(packCluster(user.cluster.state)));
  await expectScreens(
    again,
    // The returning member catches up on the write that it missed.
    [
      `${start(3)}; sleep 60; ssh controlplane3 ETCDCTL_CACERT=${pki}/ca.crt ETCDCTL_CERT=${pki}/server.crt ETCDCTL_KEY=${pki}/server.key etcdctl get city`,
      'city\nTrieste\n',
    ],
    ['kubectl get ns one -o name; etcdctl put city Udine', 'namespace/one\nOK\n'],
  );
});

it('removes and adds members', async () => {
  const id = "$(etcdctl member list | grep ' controlplane3,' | cut -d, -f1)";
  await expectScreens(
    await atControlPlane(),
    [
      `${stop(3)}; sleep 20; etcdctl member remove ${id} | cut -d' ' -f3-; ${start(3)}; sleep 20; ssh controlplane3 crictl ps -a --name etcd | grep -c Running`,
      'removed from cluster 9e77d9dc3c77ac53\n0\n',
    ],
    [
      `${stop(3)}; sleep 20; ssh controlplane3 rm -r /var/lib/etcd/member; etcdctl member add controlplane3 --learner --peer-urls=https://172.30.1.4:2380 | cut -d' ' -f3-5 | head -n 1`,
      'added as learner\n',
    ],
    [
      "etcdctl member promote $(etcdctl member list | grep ', true$' | cut -d, -f1) 2>&1 | tail -n 1",
      'Error: etcdserver: can only promote a learner member which is in sync with leader\n',
    ],
    [
      `${start(3)}; sleep 20; etcdctl member promote ${id} | cut -d' ' -f3; etcdctl member list | cut -d, -f2,3,6 | sort`,
      'promoted\n started, controlplane, false\n started, controlplane2, false\n started, controlplane3, false\n',
    ],
  );
});

it('takes down only the API server and kubelet of a node that loses its etcd member', async () => {
  const other = 'kubectl -s https://172.30.1.3:6443 get';
  await expectScreens(
    await atControlPlane(),
    [
      `mv ${manifest} /root; sleep 15; curl -sk https://172.30.1.2:6443/livez | tail -n 1; curl -sk https://172.30.1.3:6443/livez`,
      'livez check failed\nok',
    ],
    ['sleep 75; kubectl -s https://172.30.1.2:6443 get ns 2> /dev/null || echo away', 'away\n'],
    ['kubectl get nodes --no-headers | awk \'$2 != "Ready" {print $1}\'', 'controlplane\n'],
    [
      `${other} ns -o name | head -n 1; ${other} nodes --no-headers | awk '{print $2}' | sort -u`,
      'namespace/default\nNotReady\nReady\n',
    ],
    [
      `mv /root/etcd.yaml ${manifest}; sleep 90; kubectl get nodes --no-headers | awk '{print $2}' | sort -u`,
      'Ready\n',
    ],
  );
});
