// Tests the Pod lifecycle on the nodes of a full cluster, from creation to deletion.
import { describe, expect, test } from 'vitest';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { Container, NewObject, Pod, PodSpec } from '#kubernetes/apis/types.ts';
import type { Client } from '#kubernetes/client/index.ts';
import { currentRelease } from '#releases/index.ts';

const createdAt = Date.parse('2026-11-21T01:00:00Z');
const admin = { kind: 'component', user: 'kubernetes-admin', groups: ['system:masters'] } as const;
const states: Record<string, string> = {};

/** Returns a copy of a 30-second-old cluster, which is created once per profile. */
function cluster(profile: 'plain' | 'standard'): {
  at(seconds: number): void;
  relist(): void;
  client: Client;
  state: ClusterState;
} {
  if (!states[profile]) {
    const fresh = Cluster.create({ profile, release: currentRelease, now: createdAt });
    new Cluster(fresh).advance(createdAt + 30_000);
    states[profile] = JSON.stringify(fresh);
  }
  const state = JSON.parse(states[profile]);
  const live = new Cluster(state);
  return {
    at: (seconds) => live.advance(createdAt + 30_000 + seconds * 1000),
    relist: () => live.relist(),
    client: live.client('test', admin),
    state,
  };
}

const pod = (name: string, container: Partial<Container>, spec: Partial<PodSpec> = {}): NewObject<Pod> => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace: 'default' },
  spec: { ...spec, containers: [{ name: 'c', ...container }] },
});
const summarizePod = (client: Client, name: string): string => {
  const found = client.find('pods', name, 'default');
  if (!found) return 'gone';
  const status = found.status?.containerStatuses?.[0];
  const [[sort, state] = ['none', {}]] = Object.entries({ ...status?.state });
  return `${found.status?.phase} ${sort} ${'reason' in state ? state.reason : ''}`.trim();
};
const events = (client: Client, name: string): (string | undefined)[] =>
  client
    .list('events', { namespace: 'default' })
    .filter((e) => e.involvedObject.name === name && e.source?.component === 'kubelet')
    .map((e) => e.reason);

describe('plain', () => {
  test('a Pod runs within two seconds, records no Events, and is deleted immediately', () => {
    const { at, client } = cluster('plain');
    client.create('pods', pod('web', { image: 'nginx' }));
    at(2);
    expect(summarizePod(client, 'web')).toBe('Running running');
    expect(events(client, 'web')).toEqual([]);
    client.delete('pods', 'web', 'default');
    at(3);
    expect(summarizePod(client, 'web')).toBe('gone');
  });
});

describe('long-running programs', () => {
  test('an hours-long loop exits when done, and an infinite loop is never polled for its exit', {
    tags: ['nightly'],
  }, () => {
    const { at, client, state } = cluster('standard');
    const loop = (name: string, script: string): void =>
      void client.create(
        'pods',
        pod(name, { image: 'busybox', command: ['sh', '-c', script] }, { restartPolicy: 'Never' }),
      );
    loop('counts', 'i=0; while [ $i -lt 3000 ]; do i=$((i+1)); sleep 2; done; exit 3');
    loop('stays', 'while true; do date; sleep 5; done');
    at(6_100);
    expect([summarizePod(client, 'counts'), summarizePod(client, 'stays')]).toEqual([
      'Failed terminated Error',
      'Running running',
    ]);
    const next = state.hosts.flatMap(({ pods }) =>
      Object.values(pods).flatMap(({ name, containers }) =>
        name === 'stays' ? [containers.c?.run?.knownUntil ?? 0] : [],
      ),
    );
    expect(next).toEqual([0]);
  });
});

describe('standard', () => {
  test('all kube-system Pods are ready and the cluster is idle', () => {
    const { at, client, state } = cluster('standard');
    const unready = client
      .list('pods')
      .filter((p) => !p.status?.conditions?.some((c) => c.type === 'Ready' && c.status === 'True'));
    expect(unready.map((p) => p.metadata.name)).toEqual([]);
    expect(client.list('nodes').map((n) => n.status?.conditions?.at(-1)?.reason)).toEqual([
      'KubeletReady',
      'KubeletReady',
      'KubeletReady',
    ]);
    const revision = state.etcd.revision;
    at(1800);
    expect(state.etcd.revision - revision).toBeLessThan(3);
  });

  test('a failing container backs off longer each time', () => {
    const { at, client } = cluster('standard');
    client.create('pods', pod('crash', { image: 'busybox:1.36', command: ['sh', '-c', 'exit 2'] }));
    at(8);
    expect(summarizePod(client, 'crash')).toBe('Running waiting CrashLoopBackOff');
    at(100);
    const status = client.get('pods', 'crash', 'default').status?.containerStatuses?.[0];
    expect(status?.restartCount).toBe(4);
    expect(status?.state?.waiting?.message).toMatch(
      /^back-off 1m20s restarting failed container=c pod=crash_default\(/,
    );
    expect(status?.lastState?.terminated).toMatchObject({ exitCode: 2, reason: 'Error' });
  });

  test.each([
    ['an unknown tag', { image: 'nginx:9.99' }, 'Pending waiting ImagePullBackOff'],
    [
      'a missing config map',
      { image: 'nginx', envFrom: [{ configMapRef: { name: 'gone' } }] },
      'Pending waiting CreateContainerConfigError',
    ],
    ['a program that ends well', { image: 'busybox', command: ['true'] }, 'Running waiting CrashLoopBackOff'],
    ['a server', { image: 'nginx' }, 'Running running'],
  ])('%s', (_, container, expected) => {
    const { at, client } = cluster('standard');
    client.create('pods', pod('p', container));
    at(14);
    expect(summarizePod(client, 'p')).toBe(expected);
  });

  describe('a registry that requires authentication', () => {
    const config = (server: string, password: string) => ({
      auths: { [server]: { username: 'porter', password, auth: Buffer.from(`porter:${password}`).toString('base64') } },
    });
    const secret = (type: string, key: string, value: object) => ({
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: 'login', namespace: 'default' },
      type,
      data: { [key]: Buffer.from(JSON.stringify(value)).toString('base64') },
    });
    const json = (server: string, password: string) =>
      secret('kubernetes.io/dockerconfigjson', '.dockerconfigjson', config(server, password));
    const unauthorized =
      'unexpected status from HEAD request to https://registry.lab/v2/quay/nginx/manifests/1.29: 401 Unauthorized';
    const anonymous =
      'pull access denied, repository does not exist or may require authorization: authorization failed: no basic auth credentials';

    test.each<[string, object | undefined, string]>([
      ['the right login', json('registry.lab', 'porter-pull-7c1f'), 'running'],
      ['an address in its place', json('https://registry.lab/v1/', 'porter-pull-7c1f'), 'running'],
      ['the project alone', json('registry.lab/quay', 'porter-pull-7c1f'), 'running'],
      [
        'the older form',
        secret('kubernetes.io/dockercfg', '.dockercfg', config('registry.lab', 'porter-pull-7c1f').auths),
        'running',
      ],
      ['a wrong password', json('registry.lab', 'wrong'), unauthorized],
      ['another server', json('registry.lob', 'porter-pull-7c1f'), anonymous],
      ['another project', json('registry.lab/dock', 'porter-pull-7c1f'), anonymous],
      ['another type', secret('Opaque', '.dockerconfigjson', config('registry.lab', 'porter-pull-7c1f')), anonymous],
      ['no Secret', undefined, anonymous],
    ])('%s', (_, login, expected) => {
      const { at, client } = cluster('standard');
      if (login) client.create('secrets', login as KubeObject);
      client.create(
        'pods',
        pod('p', { image: 'registry.lab/quay/nginx:1.29' }, { imagePullSecrets: [{ name: 'login' }] }),
      );
      at(14);
      const [status] = client.get('pods', 'p', 'default').status?.containerStatuses ?? [];
      const message = status?.state?.running
        ? 'running'
        : status?.state?.waiting?.message?.split('failed to resolve image: ')[1];
      expect(message).toBe(expected);
      const missing = client
        .list('events', { namespace: 'default' })
        .find((e) => e.reason === 'FailedToRetrieveImagePullSecret');
      expect(missing?.message).toBe(
        login
          ? undefined
          : 'Unable to retrieve some image pull secrets (login); attempting to pull the image may not succeed.',
      );
    });

    test('an image pulled with credentials is unavailable to Pods without them', () => {
      const { at, client } = cluster('standard');
      client.create('secrets', json('registry.lab', 'porter-pull-7c1f') as KubeObject);
      const image = 'registry.lab/quay/nginx:1.29';
      client.create('pods', pod('first', { image }, { nodeName: 'node01', imagePullSecrets: [{ name: 'login' }] }));
      at(14);
      client.create('pods', pod('second', { image }, { nodeName: 'node01', imagePullSecrets: [{ name: 'login' }] }));
      client.create('pods', pod('third', { image }, { nodeName: 'node01' }));
      at(28);
      expect(['first', 'second', 'third'].map((name) => summarizePod(client, name))).toEqual([
        'Running running',
        'Running running',
        'Pending waiting ImagePullBackOff',
      ]);
    });
  });

  test('an exec probe fails when its command fails without output', () => {
    const { at, client } = cluster('standard');
    client.create(
      'pods',
      pod('mute', {
        image: 'busybox',
        command: ['sleep', '1d'],
        readinessProbe: { exec: { command: ['test', '-e', '/ready'] }, periodSeconds: 5 },
      }),
    );
    at(20);
    expect(client.get('pods', 'mute', 'default').status?.containerStatuses?.[0]?.ready).toBe(false);
    const [unhealthy] = client.list('events', { namespace: 'default' }).filter((e) => e.reason === 'Unhealthy');
    expect(unhealthy?.message).toBe('Readiness probe failed: ');
  });

  test('a Pod that ignores SIGTERM uses its full grace period', () => {
    const { at, client } = cluster('standard');
    client.create(
      'pods',
      pod('deaf', { image: 'busybox', command: ['sleep', '3600'] }, { terminationGracePeriodSeconds: 10 }),
    );
    at(10);
    client.delete('pods', 'deaf', 'default');
    at(19);
    expect(summarizePod(client, 'deaf')).toBe('Running running');
    at(21);
    expect(summarizePod(client, 'deaf')).toBe('gone');
  });

  test('a broken manifest stops the component, and fixing it restarts it', () => {
    const { at, client, state, relist } = cluster('standard');
    const host = state.hosts[0];
    const path = '/etc/kubernetes/manifests/kube-scheduler.yaml';
    const file = host?.files[path];
    if (!host || !file) throw new Error('no manifest');
    const text = file.text.replace(
      '--kubeconfig=/etc/kubernetes/scheduler.conf',
      '--kubeconfig=/etc/kubernetes/nope.conf',
    );
    host.files[path] = { ...file, text };
    relist();
    at(10);
    client.create('pods', pod('waits', { image: 'nginx' }));
    at(30);
    expect(client.get('pods', 'waits', 'default').spec.nodeName).toBeUndefined();
    expect(
      client.get('pods', 'kube-scheduler-controlplane', 'kube-system').status?.containerStatuses?.[0]?.state?.waiting
        ?.reason,
    ).toBe('CrashLoopBackOff');
    host.files[path] = file;
    relist();
    at(60);
    expect(client.get('pods', 'waits', 'default').status?.phase).toBe('Running');
  });
});
