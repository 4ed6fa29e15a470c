// Tests which settings are reported as not simulated, and where the notices appear.
import { describe, expect, it } from 'vitest';
import { profileNames } from '#cluster/index.ts';
import { listNotices, takeUnseenNotices } from '#cluster/notices.ts';
import types from '#kubernetes/componentconfig/facts/types.json' with { type: 'json' };
import type { GoStructs } from '#kubernetes/componentconfig/structs.ts';
import type { Json } from '#lib/json.ts';
import type { SettingsDeclaration } from '#lib/settings/declaration.ts';
import { type ConfigurableProgram, settingsDeclarations } from '#lib/settings/index.ts';
import { listSettingNotices } from '#lib/settings/notices.ts';
import { selectableReleases } from '#releases/index.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { configure, nestValue, openRootSession, openSessionFor } from './configure.ts';
import { componentLog, pki } from './effects/row.ts';

const notice = (subject: string): string => `cka-lab: ${subject} is not simulated. This is a limit of the lab.`;

/** Returns the path of each field that is not a struct. */
const listFieldPaths = (structs: GoStructs, struct: string): string[] =>
  Object.entries(structs[struct] ?? {}).flatMap(([name, type]) => {
    const below = listFieldPaths(structs, type.replace(/^(\[\])?\w+\./, ''));
    return below.length === 0 ? [name] : below.map((path) => `${name}.${path}`);
  });

describe.each([
  ['kubelet', 'KubeletConfiguration'],
  ['kube-proxy', 'KubeProxyConfiguration'],
  ['kube-scheduler', 'KubeSchedulerConfiguration'],
] as const)('the configuration of %s', (program, kind) => {
  const {
    simulated,
    partial,
    unobservable,
    accepted = [],
    supportedValues,
  }: SettingsDeclaration = settingsDeclarations[program];
  const paths = listFieldPaths(types[kind], kind);
  const overlaps = (a: string, b: string): boolean => `${a}.`.startsWith(`${b}.`) || `${b}.`.startsWith(`${a}.`);

  it('has every field that is declared', () => {
    const names = [...simulated, ...partial, ...unobservable, ...accepted, ...Object.keys(supportedValues)];
    expect(names.filter((name) => !/^[-$]/.test(name) && !paths.some((path) => overlaps(path, name)))).toEqual([]);
  });

  it('has no field that is ignored without being declared', () => {
    const declared = [...simulated, ...unobservable, ...accepted, 'featureGates', 'profiles.pluginConfig.name'];
    const isReported = (path: string): boolean =>
      listSettingNotices(program, { flags: new Map(), config: nestValue(path, 'changed'), address: '' }).includes(
        notice(`the ${program} setting ${path}=changed`),
      );
    expect(paths.filter((path) => !declared.some((name) => overlaps(path, name)) && !isReported(path))).toEqual([]);
  });
});

for (const release of selectableReleases)
  it(`no new cluster of v${release.name} has a notice`, { tags: ['nightly'] }, () => {
    expect(profileNames.flatMap((profile) => listNotices(initialClusterState(profile, release)))).toEqual([]);
  });

type Change = [program: ConfigurableProgram, name: string, value: Json];

async function listNoticesAfter(...change: Change): Promise<string[]> {
  const session = await openSessionFor(change[0]);
  await configure(session, ...change);
  return listNotices(session.cluster.state);
}

const scoringStrategy = { name: 'NodeResourcesFit', args: { scoringStrategy: { type: 'MostAllocated' } } };
const mirror = 'version = 2\n[plugins."io.containerd.grpc.v1.cri".registry]\nconfig_path = "/etc/certs.d"';

describe('a changed setting', () => {
  it.each<[...Change, string]>([
    ['kube-apiserver', '--allow-privileged', false, 'the kube-apiserver setting --allow-privileged=false'],
    ['kube-apiserver', '--allow-privileged', null, 'running kube-apiserver without --allow-privileged'],
    ['kube-apiserver', '--bind-address', '172.30.1.2', 'the kube-apiserver setting --bind-address=172.30.1.2'],
    ['kube-apiserver', '--external-hostname', 'a\u001b[2J', 'the kube-apiserver setting --external-hostname=a\\x1b[2J'],
    [
      'kube-apiserver',
      '--enable-admission-plugins',
      'NodeRestriction,EventRateLimit',
      'the kube-apiserver setting --enable-admission-plugins=EventRateLimit',
    ],
    ['kube-apiserver', '--feature-gates', 'kube:WatchList=false', 'the kube-apiserver feature gate WatchList=false'],
    [
      'kube-controller-manager',
      '--concurrent-gc-syncs',
      0,
      'the kube-controller-manager setting --concurrent-gc-syncs=0',
    ],
    [
      'kube-scheduler',
      'profiles',
      { profiles: [{ pluginConfig: [scoringStrategy] }] },
      'the kube-scheduler setting profiles.pluginConfig.args.scoringStrategy',
    ],
    ['etcd', '--max-wals', 9, 'the etcd setting --max-wals=9'],
    ['metrics-server', '--kubelet-port', 10255, 'the metrics-server setting --kubelet-port=10255'],
    ['flanneld', 'Backend', { Backend: { Type: 'host-gw' } }, 'the flanneld setting Backend.Type=host-gw'],
    ['nginx-gateway', '--snippets-filters', true, 'the nginx-gateway setting --snippets-filters=true'],
    ['etcd', '--feature-gates', 'LeaseCheckpoint=true', 'the etcd feature gate LeaseCheckpoint=true'],
    ['kubelet', '--node-ip', '172.30.9.9', 'the kubelet setting --node-ip=172.30.9.9'],
    ['kubelet', 'enableServer', { enableServer: false }, 'the kubelet setting enableServer=false'],
    ['kubelet', 'rotateCertificates', { rotateCertificates: null }, 'running kubelet without rotateCertificates'],
    [
      'kubelet',
      'evictionHard',
      { evictionHard: { 'pid.available': '10%', 'nodefs.inodesFree': '5%' } },
      'the kubelet setting evictionHard=pid.available=10%',
    ],
    [
      'kube-proxy',
      'iptables',
      { iptables: { masqueradeAll: true } },
      'the kube-proxy setting iptables.masqueradeAll=true',
    ],
    ['containerd', 'registry', mirror, 'the containerd setting plugins.cri.registry.config_path=/etc/certs.d'],
  ])('of %s is reported: %s %j', async (program, name, value, subject) => {
    expect(await listNoticesAfter(program, name, value)).toEqual([notice(subject)]);
  });

  it.each<Change>([
    ['kube-apiserver', '--etcd-compaction-interval', '300s'],
    ['kube-apiserver', '--feature-gates', 'WatchList=true'],
    ['kube-controller-manager', '--concurrent-gc-syncs', 50],
    ['kubelet', '--node-ip', '172.30.2.2'],
    ['kubelet', 'defaults', { syncFrequency: '1m0s', readOnlyPort: 0, seccompDefault: false, kubeAPIQPS: 5 }],
  ])('of %s is not reported: %s %j', async (...change) => {
    expect(await listNoticesAfter(...change)).toEqual([]);
  });

  const journal = 'ssh node01 journalctl -u kubelet';
  const unknownGate = 'unrecognized feature gate: Nope';

  it.each<[...Change, string]>([
    ['kube-apiserver', '--feature-gates', 'Nope=true', unknownGate],
    ['kube-controller-manager', '--feature-gates', 'Nope=true', unknownGate],
    [
      'kube-controller-manager',
      '--cluster-signing-kubelet-client-key-file',
      `${pki}/ca.key`,
      'cannot specify key without cert, cannot specify --cluster-signing-{cert,key}-file and other',
    ],
    ['kube-scheduler', '--feature-gates', 'Nope=true', unknownGate],
    ['etcd', '--feature-gates', 'Nope=true', `invalid value "Nope=true" for flag -feature-gates: ${unknownGate}`],
    ['kube-proxy', 'featureGates', { featureGates: { Nope: true } }, unknownGate],
    ['kubelet', 'featureGates', { featureGates: { Nope: true }, podsPerCore: 2 }, unknownGate],
    [
      'kubelet',
      '--feature-gates',
      'NodeSwap=false',
      'cannot set feature gate NodeSwap to false, feature is locked to true',
    ],
    ['kubelet', '--fail-swap-on', 'no', 'flag: strconv.ParseBool: parsing \\"no\\": invalid syntax'],
    [
      'kube-apiserver',
      '--event-ttl',
      'long',
      'Error: invalid argument "long" for "--event-ttl" flag: time: invalid duration "long"',
    ],
  ])('stops %s without a notice: %s %j', async (program, name, value, error) => {
    const session = await openRootSession();
    await configure(session, program, name, value);
    expect(await session.run(program === 'kubelet' ? journal : componentLog(program))).toContain(error);
    expect(listNotices(session.cluster.state)).toEqual([]);
  });
});

it('a notice is in the log of every start, and is shown once', async () => {
  const session = await openRootSession();
  const line = `${notice('the kube-proxy setting nodePortAddresses')}\n`;
  await configure(session, 'kube-proxy', 'nodePortAddresses', { nodePortAddresses: ['10.99.0.0/16'] });
  expect(takeUnseenNotices(session.cluster.state)).toBe(line);
  await session.run('kubectl -n kube-system rollout restart daemonset kube-proxy; sleep 60');
  expect(takeUnseenNotices(session.cluster.state)).toBe('');
  expect(await session.run('kubectl -n kube-system logs -l k8s-app=kube-proxy | grep cka-lab')).toBe(line.repeat(3));
});

it("containerd's default configuration is not reported, but its flags are", async () => {
  const { run, cluster } = await openRootSession();
  await run('containerd config default > /etc/containerd/config.toml; systemctl restart containerd kubelet');
  expect(listNotices(cluster.state)).toEqual([]);
  await run('mkdir -p /etc/systemd/system/containerd.service.d');
  await run(
    `printf '[Service]\\nExecStart=\\nExecStart=/usr/bin/containerd --log-level=debug\\n' > /etc/systemd/system/containerd.service.d/debug.conf`,
  );
  expect(
    await run('systemctl daemon-reload; systemctl restart containerd; journalctl -u containerd -o cat | grep cka-lab'),
  ).toBe(`${notice('the containerd setting --log-level=debug')}\n`);
});

it('a variable that configures etcd is reported without its value', async () => {
  const { run, cluster } = await openRootSession();
  const manifest = '/etc/kubernetes/manifests/etcd.yaml';
  await run(
    `kubectl set env --local -f ${manifest} ETCD_LOG_LEVEL=debug ETCDCTL_CACERT=${pki}/etcd/ca.crt -o yaml > e`,
  );
  await run(`mv e ${manifest}; sleep 60`);
  expect(listNotices(cluster.state)).toEqual([notice('the etcd setting $ETCD_LOG_LEVEL')]);
});

it('an API field without an effect is reported when it is stored', async () => {
  const { run, cluster } = await openRootSession();
  const patch = `kubectl patch service web -p '{"spec":{"trafficDistribution":"PreferSameNode"}}'`;
  await run(`kubectl create service clusterip web --tcp=80; ${patch} --dry-run=server`);
  expect(listNotices(cluster.state)).toEqual([]);
  await run(patch);
  expect(listNotices(cluster.state)).toEqual([notice('the Service field spec.trafficDistribution')]);
});
