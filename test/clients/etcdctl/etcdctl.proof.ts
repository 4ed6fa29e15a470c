// Tests etcdctl and etcdutl on a control plane node: keys, errors, and snapshot restore.
import { expect, it } from 'vitest';
import { packCluster, unpackCluster } from '#app/store/pack.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';
import { etcdStorageVersion, etcdVersion } from '../../versions.ts';

const pki = '/etc/kubernetes/pki/etcd';
const login = [
  'ssh controlplane',
  'sudo -i',
  `export ETCDCTL_CACERT=${pki}/ca.crt ETCDCTL_CERT=${pki}/server.crt ETCDCTL_KEY=${pki}/server.key`,
];

async function atControlPlane(state = initialClusterState('kubeadm')): Promise<TerminalDriver> {
  const user = new TerminalDriver(state);
  await user.session(login);
  return user;
}

/** Masks unpredictable durations and 64-bit numbers. */
const masked = (screen: string): string =>
  screen
    .replace(/^[^\n]*\n/, '')
    .replace(/took = [\d.]+ms/g, 'took = (a moment)')
    .replace(/"ts":"[^"]+"/g, '"ts":"(now)"')
    .replace(/0x[0-9a-f]+/g, '0x')
    .replace(/(Revision" : )\d+/g, '$1(one)');

async function expectScreens(
  user: TerminalDriver,
  ...lines: readonly (readonly [line: string, screen: string])[]
): Promise<void> {
  for (const [line, screen] of lines) expect(masked(await user.type(line)), line).toEqual(screen);
}

it('reads, writes, compares and watches keys', async () => {
  await expectScreens(
    await atControlPlane(),
    ['etcdctl auth status; etcdctl user list; etcdctl role list', 'Authentication Status: false\nAuthRevision: 1\n'],
    ['etcdctl put /a one; etcdctl put /b "two words" --prev-kv; etcdctl get /a /c', 'OK\nOK\n/a\none\n/b\ntwo words\n'],
    [
      'REV=$(etcdctl get /a -w json | jq .kvs[0].mod_revision); etcdctl get /a -w fields | tail -n 8',
      '"Key" : "/a"\n"CreateRevision" : (one)\n"ModRevision" : (one)\n"Version" : 1\n"Value" : "one"\n"Lease" : 0\n"More" : false\n"Count" : 1\n',
    ],
    [
      'printf \'val("/a") = "one"\\n\\nput /a 1\\nget /a\\n\\n\\n\' | etcdctl txn; etcdctl get /a --rev=$REV --print-value-only',
      'SUCCESS\n\nOK\n\n/a\n1\none\n',
    ],
    [
      'etcdctl del / --prefix --prev-kv --range | wc -l; kubectl get ns',
      expect.stringMatching(/^\d{3,}\nError from server \(Forbidden\)/),
    ],
  );
});

it('reports errors as the real client does', async () => {
  const failed = `{"level":"warn","ts":"(now)","logger":"etcd-client","caller":"v3@v${etcdVersion}/retry_interceptor.go:65","msg":"retrying of unary invoker failed","target":"etcd-endpoints://0x/`;
  const late =
    'attempt":0,"error":"rpc error: code = DeadlineExceeded desc = latest balancer error: connection error: desc = \\"';
  await expectScreens(
    await atControlPlane(),
    ['etcdctl get', 'Error: get command needs one argument as key and an optional argument as range_end\n'],
    ['etcdctl get / --prefix --count-only; echo $?', 'Error: --count-only is only for `--write-out=fields`\n128\n'],
    [
      'SECONDS=0; ETCDCTL_CERT= ETCDCTL_KEY= etcdctl member list 2>&1 | grep -v unrecognized; echo $SECONDS',
      `${failed}127.0.0.1:2379","method":"/etcdserverpb.Cluster/MemberList","${late}error reading server preface: remote error: tls: certificate required\\""}\nError: context deadline exceeded\n5\n`,
    ],
    [
      'etcdctl --endpoints=https://localhost:2399 endpoint health',
      `${failed.replace('etcd-client', 'client')}localhost:2399","method":"/etcdserverpb.KV/Range","${late}transport: Error while dialing: dial tcp 127.0.0.1:2399: connect: connection refused\\""}\nhttps://localhost:2399 is unhealthy: failed to commit proposal: context deadline exceeded\nError: unhealthy cluster\n`,
    ],
    [
      'kubectl -n kube-system exec etcd-controlplane -- etcdctl --cacert=/none put a b',
      'Error: open /none: no such file or directory\ncommand terminated with exit code 128\n',
    ],
  );
});

it('matches commands by prefix and prints usage', async () => {
  await expectScreens(
    await atControlPlane(),
    ['ETCDCTL_HEX=perhaps etcdctl pu /a one; etcdctl -w json ge /a | jq .count | cat', 'OK\n1\n'],
    [
      'etcdctl m list; echo $?',
      'Error: unknown command "m" for "etcdctl"\n\nDid you mean this?\n\tmake-mirror\n\tmember\n\tmove-leader\n\nRun \'etcdctl --help\' for usage.\n1\n',
    ],
    [
      'etcdctl help role | head -n 5',
      'Role related commands. Use `etcdctl role --help` to see subcommands\n\nUsage:\n  etcdctl role [command]\n\n',
    ],
    ['etcdctl help nothing 2>&1 | head -n 2', 'Unknown help topic [`nothing`]\nUsage:\n'],
    [
      'etcdutl version --write_out json',
      `Error: unknown flag: --write_out
Usage:
  etcdutl version [flags]

Flags:
  -h, --help   help for version

Global Flags:
      --timeout duration   time to wait to obtain a file lock on db file, 0 to block indefinitely (default 10s)
  -w, --write-out string   set the output format (fields, json, protobuf, simple, table) (default "simple")

`,
    ],
  );
});

it('restores the state saved in a snapshot', async () => {
  const user = await atControlPlane();
  const sizeOf = ({ cluster }: TerminalDriver): number => packCluster(cluster.state).join('\n').length;
  const before = sizeOf(user);
  await expectScreens(
    user,
    [
      'kubectl create cm kept; etcdctl snapshot save /opt/a.db 2> /dev/null',
      `configmap/kept created\nSnapshot saved at /opt/a.db\nServer version ${etcdStorageVersion}\n`,
    ],
    ['cp /opt/a.db b.db; cmp b.db /opt/a.db; etcdutl snapshot status b.db | cut -d, -f5', ` ${etcdStorageVersion}\n`],
  );
  expect(sizeOf(user) - before).toBeLessThan(8_000);
  await expectScreens(user, [
    'kubectl delete cm kept; kubectl create cm lost; kubectl create deployment late --image=nginx; sleep 20',
    'configmap "kept" deleted from default namespace\nconfigmap/lost created\ndeployment.apps/late created\n',
  ]);
  const again = await atControlPlane(unpackCluster(packCluster(user.cluster.state)));
  await expectScreens(
    again,
    [
      'head -c 9999 b.db > cut.db; etcdutl snapshot restore cut.db 2>&1 | tail -n 1',
      'Error: snapshot missing hash but --skip-hash-check=false\n',
    ],
    [
      "etcdutl --data-dir /var/lib/etcd-new snapshot restore b.db 2>&1 | grep -o '\"added-peer-peer.*'",
      '"added-peer-peer-urls": ["http://localhost:2380"], "added-peer-is-learner": false}\n',
    ],
    [
      'etcdutl snapshot restore b.db --data-dir /var/lib/etcd-old 2> /dev/null; ls /var/lib/etcd-old/member',
      'snap  wal\n',
    ],
    [
      "sed -i 's#path: /var/lib/etcd$#path: /var/lib/etcd-old#' /etc/kubernetes/manifests/etcd.yaml; sleep 90; kubectl get cm,deploy -o name",
      'configmap/kept\nconfigmap/kube-root-ca.crt\n',
    ],
    [
      'crictl ps | grep -c nginx; etcdctl member list',
      '0\n8e9e05c52164694d, started, controlplane, http://localhost:2380, https://172.30.1.2:2379, false\n',
    ],
  );
});

it('rejects API writes once the database quota is reached, and accepts them again after compaction', async () => {
  await expectScreens(
    await atControlPlane(),
    [
      "sed -i 's/    - etcd$/&\\n    - --quota-backend-bytes=600000/' /etc/kubernetes/manifests/etcd.yaml; sleep 60; head -c 200000 /dev/zero | tr '\\0' a > /tmp/a",
      '',
    ],
    [
      'kubectl create cm one --from-file=/tmp/a; kubectl create ns two',
      'configmap/one created\nError from server: etcdserver: mvcc: database space exceeded\n',
    ],
    [
      "etcdctl alarm list | cut -d' ' -f2; kubectl delete cm one",
      'alarm:NOSPACE\nconfigmap "one" deleted from default namespace\n',
    ],
    [
      "etcdctl compact $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision') > /dev/null; etcdctl defrag > /dev/null; etcdctl alarm disarm | wc -l; kubectl create ns two",
      '1\nnamespace/two created\n',
    ],
  );
});
