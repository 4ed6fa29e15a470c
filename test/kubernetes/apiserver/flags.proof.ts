// Tests that flags in the API server's manifest change its behavior once the kubelet has restarted it.
import { describe, expect, test } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import type { Json } from '#lib/json.ts';
import type { HostState } from '#linux/host/index.ts';
import { settledClusterState } from '../../initialClusters.ts';
import { ApiServerFixture, configMap } from './fixture.ts';

const standard = settledClusterState('standard', '2026-11-21T00:00:00Z');
const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml';
const anonymous = { credential: { kind: 'none' } } as const;

function hostOf(it: ApiServerFixture): HostState {
  return it.state.hosts.find((host) => host.files[manifest]) as HostState;
}

/** Returns a cluster whose API server runs with the given flags and the files that they refer to. */
function startWithFlags(flags: readonly string[], files: Record<string, string> = {}): ApiServerFixture {
  const it = new ApiServerFixture(standard);
  const host = hostOf(it);
  for (const [path, text] of Object.entries(files)) host.files[path] = { text, mode: 0o600, owner: 'root' };
  const lines =
    host.files[manifest]?.text
      .split('\n')
      .filter((line) => !flags.some((flag) => line.includes(`- ${flag.split('=')[0]}=`))) ?? [];
  const at = lines.findIndex((line) => line.endsWith('- kube-apiserver'));
  lines.splice(at + 1, 0, ...flags.map((flag) => `    - ${flag}`));
  (host.files[manifest] as { text: string }).text = lines
    .join('\n')
    .replace('    volumeMounts:\n', '$&    - {name: log, mountPath: /var/log}\n')
    .replace('  volumes:\n', '$&  - {name: log, hostPath: {path: /var/log}}\n');
  it.cluster.touch(host.name);
  it.cluster.advance(it.cluster.now + 60_000);
  return it;
}

/** The first connection error that the API server logged. */
const etcdError = (it: ApiServerFixture): string | undefined =>
  /desc = \\"(.*?)\\"/.exec(JSON.stringify(hostOf(it)))?.[1];

const path = '/api/v1/namespaces/default/configmaps';

describe('the API server started with', () => {
  test('--runtime-config serves only the enabled API versions', () => {
    const it = startWithFlags(['--runtime-config=apps/v1=false']);
    expect(it.said('GET', '/apis/apps/v1/deployments')).toBe('404 the server could not find the requested resource');
    expect(it.said('GET', '/apis/apps/v1')).toBe('404 the server could not find the requested resource');
    expect(it.get('/apis').groups.map((group: Json) => group.name)).not.toContain('apps');
    expect(it.said('GET', path)).toBe('200');
  });

  test('--feature-gates keeps the fields of enabled gates; fields of disabled gates are silently dropped', {
    tags: ['nightly'],
  }, () => {
    const container = { name: 'c', image: 'nginx', lifecycle: { stopSignal: 'SIGUSR1' } };
    const template = { metadata: { labels: { a: 'b' } }, spec: { os: { name: 'linux' }, containers: [container] } };
    const spec = {
      serviceName: 's',
      selector: { matchLabels: { a: 'b' } },
      template,
      updateStrategy: { rollingUpdate: { maxUnavailable: 3 } },
    };
    const create = (it: ApiServerFixture): Json =>
      it.post('/apis/apps/v1/namespaces/default/statefulsets', {
        apiVersion: 'apps/v1',
        kind: 'StatefulSet',
        metadata: { name: 's' },
        spec,
      }).spec;
    const off = create(startWithFlags(['--feature-gates=MaxUnavailableStatefulSet=false']));
    expect([off.updateStrategy, off.template.spec.containers[0].lifecycle]).toEqual([
      { type: 'RollingUpdate', rollingUpdate: { partition: 0 } },
      undefined,
    ]);
    const on = create(startWithFlags(['--feature-gates=ContainerStopSignals=true']));
    expect([on.updateStrategy.rollingUpdate.maxUnavailable, on.template.spec.containers[0].lifecycle]).toEqual([
      3,
      { stopSignal: 'SIGUSR1' },
    ]);
  });

  test('--anonymous-auth=false rejects unauthenticated requests', () => {
    expect(new ApiServerFixture(standard).said('GET', path, undefined, anonymous)).toMatch(
      /^403 configmaps is forbidden: User "system:anonymous"/,
    );
    expect(startWithFlags(['--anonymous-auth=false']).said('GET', path, undefined, anonymous)).toBe('401 Unauthorized');
  });

  test('--token-auth-file authenticates the listed users', () => {
    const it = startWithFlags(['--token-auth-file=/etc/kubernetes/pki/tokens.csv'], {
      '/etc/kubernetes/pki/tokens.csv': 'abc,anna,7\nxyz,bob,8,"system:masters,ops"\n',
    });
    const as = (token: string): string => it.said('GET', path, undefined, { credential: { kind: 'token', token } });
    expect([as('xyz'), as('abc'), as('nope')]).toEqual([
      '200',
      expect.stringMatching(/^403 configmaps is forbidden: User "anna"/),
      '401 Unauthorized',
    ]);
  });

  test('--default-not-ready-toleration-seconds shortens the default tolerations', () => {
    const it = startWithFlags([
      '--default-not-ready-toleration-seconds=20',
      '--default-unreachable-toleration-seconds=30',
    ]);
    const pod = it.post('/api/v1/namespaces/default/pods', {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'a' },
      spec: { containers: [{ name: 'a', image: 'nginx' }] },
    });
    expect(pod.spec.tolerations.map((each: Json) => each.tolerationSeconds)).toEqual([20, 30]);
  });

  test('--authorization-mode=AlwaysAllow turns anonymous authentication off', () => {
    expect(startWithFlags(['--authorization-mode=AlwaysAllow']).said('GET', path, undefined, anonymous)).toMatch(
      /^401/,
    );
  });

  test('--enable-admission-plugins runs those plugins', () => {
    const it = startWithFlags(['--enable-admission-plugins=NodeRestriction,NamespaceAutoProvision,AlwaysPullImages']);
    expect(it.said('POST', '/api/v1/namespaces/new/configmaps', configMap('a'))).toBe('201');
  });

  test('an unreachable etcd serves no requests', () => {
    expect(startWithFlags(['--etcd-servers=https://127.0.0.1:2378']).cluster.transport).toBeUndefined();
  });

  test.each(['localhost', 'controlplane', 'LocalHost'])('--etcd-servers resolves %s on its host', (name) => {
    const it = startWithFlags([`--etcd-servers=https://${name}:2379`]);
    expect(etcdError(it)).toBeUndefined();
    expect(it.cluster.transport).toBeDefined();
  });

  test.each([
    ['localhost:2378', 'transport: Error while dialing: dial tcp 127.0.0.1:2378: connect: connection refused'],
    ['missing:2379', 'transport: Error while dialing: dial tcp: lookup missing on 10.0.0.2:53: no such host'],
    [
      'alias:2379',
      'transport: authentication handshake failed: tls: failed to verify certificate: x509: certificate is valid for controlplane, localhost, not alias',
    ],
  ])('--etcd-servers=https://%s reports why it cannot connect', (address, error) => {
    const files = { '/etc/hosts': '127.0.0.1 localhost alias\n', '/etc/resolv.conf': 'nameserver 10.0.0.2\n' };
    expect(etcdError(startWithFlags([`--etcd-servers=https://${address}`], files))).toBe(error);
  });

  test('--encryption-provider-config encrypts the covered resources, and existing objects when they are rewritten', () => {
    const config = `apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
- resources: [secrets]
  providers:
  - aescbc: {keys: [{name: key1, secret: ${Buffer.alloc(32, 7).toString('base64')}}]}
  - identity: {}
`;
    const file = '/etc/kubernetes/pki/enc.yaml';
    const secrets = '/api/v1/namespaces/default/secrets';
    const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 's' }, data: { a: 'Yg==' } };
    const it = startWithFlags([`--encryption-provider-config=${file}`], { [file]: config });
    it.post(secrets, secret);
    const stored = (): unknown => it.state.etcd.keys['/registry/secrets/default/s']?.value;
    expect(String(stored())).toMatch(/^k8s:enc:aescbc:v1:key1:/);
    expect(JSON.stringify(stored())).not.toContain('Yg==');
    expect(
      new Cluster(structuredClone(it.state)).transport?.request({
        method: 'GET',
        path: `${secrets}/s`,
        credential: { kind: 'component', user: 'a', groups: ['system:masters'] },
      }).body.data,
    ).toEqual({ a: 'Yg==' });
    const turned = config.replace(/ {2}- aescbc.*\n {2}- identity: \{\}/, (text) =>
      text.split('\n').reverse().join('\n'),
    );
    Object.assign(hostOf(it).files[file] as object, { text: turned });
    (hostOf(it).files[manifest] as { text: string }).text += '\n# again';
    it.cluster.touch(hostOf(it).name);
    it.cluster.advance(it.cluster.now + 60_000);
    it.put(`${secrets}/s`, it.get(`${secrets}/s`));
    expect(stored()).toMatchObject({ data: { a: 'Yg==' } });
  });

  test('--encryption-provider-config without the identity provider cannot read unencrypted objects', () => {
    const config = `apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
- resources: [configmaps]
  providers:
  - aescbc: {keys: [{name: key1, secret: ${Buffer.alloc(32, 7).toString('base64')}}]}
`;
    const file = '/etc/kubernetes/pki/enc.yaml';
    const it = startWithFlags([`--encryption-provider-config=${file}`], { [file]: config });
    const error =
      '500 Internal error occurred: unable to transform key "/registry/configmaps/default/kube-root-ca.crt": no matching prefix found';
    expect(it.said('GET', `${path}/kube-root-ca.crt`)).toBe(error);
    expect(it.said('POST', path, configMap('new'))).toBe('201');
    expect(it.said('GET', `${path}/new`)).toBe('200');
    expect(it.said('GET', path)).toBe(error);
  });

  test('--encryption-provider-config that makes everything unreadable recovers when the flag is removed', {
    tags: ['nightly'],
  }, () => {
    const key = `{name: key1, secret: ${Buffer.alloc(32, 7).toString('base64')}}`;
    const config = `apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources: [{resources: ['*.*'], providers: [{aescbc: {keys: [${key}]}}]}]
`;
    const file = '/etc/kubernetes/pki/enc.yaml';
    const it = startWithFlags([`--encryption-provider-config=${file}`], { [file]: config });
    expect(it.said('GET', '/api/v1/pods')).toMatch(/^500 .*: no matching prefix found$/);
    const host = hostOf(it);
    Object.assign(host.files[manifest] ?? {}, { text: host.files[manifest]?.text.replace(/.*--encryption.*\n/, '') });
    it.cluster.touch(host.name);
    it.cluster.advance(it.cluster.now + 60_000);
    expect(it.said('GET', '/api/v1/pods')).toBe('200');
  });

  test('--audit-policy-file and --audit-log-path logs the requests that the policy selects', () => {
    const policy = `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
- level: None
  users: ["system:kube-scheduler"]
- level: Metadata
  resources: [{group: "", resources: [secrets]}]
- level: RequestResponse
  verbs: [create]
  namespaces: [default]
  resources: [{group: "", resources: [configmaps]}]
`;
    const it = startWithFlags(
      ['--audit-policy-file=/etc/kubernetes/pki/audit.yaml', '--audit-log-path=/var/log/kubernetes/audit.log'],
      { '/etc/kubernetes/pki/audit.yaml': policy },
    );
    it.post(path, configMap('a', { data: { x: '1' } }));
    it.get('/api/v1/namespaces/default/secrets/no');
    const lines = (hostOf(it).files['/var/log/kubernetes/audit.log']?.text ?? '')
      .split('\n')
      .filter((line) => line.includes('"userAgent":"test/v1"'));
    expect(lines.map((line) => JSON.parse(line))).toMatchObject([
      {
        level: 'RequestResponse',
        stage: 'ResponseComplete',
        verb: 'create',
        requestURI: path,
        objectRef: { resource: 'configmaps', namespace: 'default', name: 'a', apiVersion: 'v1' },
        responseStatus: { code: 201 },
        requestObject: { data: { x: '1' } },
      },
      {
        level: 'Metadata',
        verb: 'get',
        user: { username: 'admin' },
        responseStatus: { code: 404, reason: 'NotFound' },
      },
    ]);
    expect(lines[1]).not.toContain('responseObject');
  });
});
