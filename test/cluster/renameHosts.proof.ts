// Tests that a renamed cluster behaves as if it had been created with the new hostnames.
import { expect, it } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import { listProfileHosts, type ProfileName } from '#cluster/profiles/names.ts';
import { renameHosts, replaceHostnames } from '#cluster/renameHosts.ts';
import { initialClusterState } from '../practice/labs/learner.ts';
import { TerminalDriver } from '../terminalUser.ts';

function createRenamedCluster(profile: ProfileName): Cluster {
  const names = listProfileHosts(profile).map((name, i) => [name, `host${i}`]);
  return new Cluster(renameHosts(initialClusterState(profile), Object.fromEntries(names)));
}

function expectUndisturbed(profile: ProfileName): void {
  const cluster = createRenamedCluster(profile);
  const { revision } = cluster.state.etcd;
  expect(JSON.stringify({ ...cluster.state, hostnames: {} }).match(/.{30}(controlplane|node0\d).{30}/g)).toBeNull();
  cluster.relist();
  for (const { name } of cluster.state.hosts) cluster.touch(name);
  cluster.advance(cluster.now + 120_000);
  expect(cluster.state.etcd.events.filter((event) => event.revision > revision).map(({ kv }) => kv.key)).toEqual([]);
}

it('leaves no old name, and no component has anything to correct', () => expectUndisturbed('standard'));

it('does the same with several control plane nodes', () => expectUndisturbed('ha'));

it('reissues the certificates, also when they are renewed', async () => {
  const cluster = createRenamedCluster('standard');
  const driver = new TerminalDriver(cluster);
  const lines = [
    "ssh host0 'cd /etc/kubernetes/pki; sudo openssl x509 -noout -subject -in etcd/peer.crt; sudo openssl verify -CAfile etcd/ca.crt etcd/peer.crt'",
    'ssh host1 sudo openssl x509 -noout -subject -in /var/lib/kubelet/pki/kubelet-client-current.pem',
    "ssh host1 sudo systemctl restart kubelet; sleep 60; ssh host0 'kubectl get nodes -o name; kubectl wait --for=condition=Ready node/host1'",
  ];
  const expected = `candidate@base:~$ ${lines[0]}
subject=CN = host0
etcd/peer.crt: OK
candidate@base:~$ ${lines[1]}
subject=O = system:nodes, CN = system:node:host1
candidate@base:~$ ${lines[2]}
node/host0
node/host1
node/host2
node/host1 condition met
`;
  expect(await driver.session(lines)).toBe(expected);
  cluster.sleep(cluster.now + 400 * 24 * 3600_000);
  expect(await driver.session(lines)).toBe(expected);
});

it('replaces only whole names, and nothing in encoded data', () => {
  const pem = '-----BEGIN CERTIFICATE-----\nAA/lb+AA\n-----END CERTIFICATE-----\n';
  expect(
    replaceHostnames(
      { 'etcd-controlplane': ['controlplane2', 'controlplanes', 'a\\nlb', 'bulb', pem] },
      { controlplane: 'cka1', controlplane2: 'cka1-controlplane2', lb: 'cka1-lb' },
    ),
  ).toEqual({ 'etcd-cka1': ['cka1-controlplane2', 'controlplanes', 'a\\ncka1-lb', 'bulb', pem] });
});
