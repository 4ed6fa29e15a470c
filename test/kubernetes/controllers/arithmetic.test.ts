// Tests the pure calculations of controllers: rollout sizes, volume matching, schedules, indexes, quotas and port
// order.
import { describe, expect, test } from 'vitest';
import type { StoredObject } from '#kubernetes/apimachinery/object.ts';
import { computeQuotaUsage, formatQuotaUsage } from '#kubernetes/apis/quota.ts';
import type { Deployment, PersistentVolume, PersistentVolumeClaim, Pod, ReplicaSet } from '#kubernetes/apis/types.ts';
import { formatMissingResources } from '#kubernetes/apiserver/admission/resourceQuota.ts';
import { createCronJobSchedule, getMissedSchedules } from '#kubernetes/controllers/cronjob/schedule.ts';
import {
  computeNewReplicaSetSize,
  computeProportionalSizes,
  countRemovableOldReplicas,
  resolveFenceposts,
} from '#kubernetes/controllers/deployment/replicaCounts.ts';
import { formatIndexes, nextIndexes, parseIndexes } from '#kubernetes/controllers/job/indexes.ts';
import { findBestMatchForClaim, findVolumeMismatch } from '#kubernetes/controllers/persistentvolume/match.ts';
import {
  type ResolvedEndpointPort,
  sortEndpointsPorts,
  sortSlicePorts,
} from '#kubernetes/controllers/shared/endpointPorts.ts';
import { secondsTolerated } from '#kubernetes/controllers/shared/taints.ts';
import type { Json } from '#lib/json.ts';

const object = (name: string, spec: Json, more: Json = {}): StoredObject & { spec: Json } => ({
  apiVersion: 'v1',
  kind: 'Any',
  metadata: { name, uid: name, namespace: 'default', ...more.metadata },
  spec,
  status: more.status ?? {},
});

describe('rollout sizes', () => {
  const rolling = (replicas: number, maxSurge: string | number = '25%', maxUnavailable: string | number = '25%') =>
    object('web', { replicas, strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge, maxUnavailable } } });
  const set = (name: string, replicas: number, available = replicas, max = 0) =>
    object(
      name,
      { replicas },
      {
        status: { availableReplicas: available },
        metadata: {
          creationTimestamp: `2026-01-0${name.length}T00:00:00Z`,
          annotations: max ? { 'deployment.kubernetes.io/max-replicas': String(max) } : {},
        },
      },
    );

  test('maxSurge rounds up, maxUnavailable rounds down, and they are never both 0', () => {
    const of = (d: Deployment) => resolveFenceposts(d.spec.strategy, d.spec.replicas!);
    expect(of(rolling(3))).toEqual({ surge: 1, unavailable: 0 });
    expect(of(rolling(10))).toEqual({ surge: 3, unavailable: 2 });
    expect(of(rolling(1, '0%', '25%'))).toEqual({ surge: 0, unavailable: 1 });
  });

  test('the new ReplicaSet scales up as far as maxSurge allows', () => {
    const size = (d: Deployment, newSize: number, oldSize: number) =>
      computeNewReplicaSetSize(d, [set('n', newSize), set('old', oldSize)], set('n', newSize));
    expect([
      size(rolling(3), 0, 3),
      size(rolling(3), 1, 3),
      size(rolling(4, 2, 1), 0, 4),
      size(rolling(4, 2, 1), 2, 3),
    ]).toEqual([1, 1, 2, 3]);
  });

  test('old Pods are removed only while enough remain available', () => {
    const removable = (d: Deployment, fresh: ReplicaSet, old: ReplicaSet) =>
      countRemovableOldReplicas(d, [fresh, old], fresh);
    expect(removable(rolling(4, 2, 1), set('n', 2, 0), set('old', 4))).toBe(1);
    expect(removable(rolling(3), set('n', 1, 0), set('old', 3))).toBe(0);
    expect(removable(rolling(3), set('n', 1, 1), set('old', 3))).toBe(1);
  });

  test('scaling during a rollout is proportional', () => {
    const sizes = (replicas: number, ...sets: ReplicaSet[]) =>
      Object.fromEntries([...computeProportionalSizes(rolling(replicas), sets)].map(([s, n]) => [s.metadata.name, n]));
    expect(sizes(20, set('old', 8, 8, 13), set('n', 5, 5, 13))).toEqual({ old: 15, n: 10 });
    expect(sizes(5, set('old', 8, 8, 13), set('n', 5, 5, 13))).toEqual({ old: 4, n: 3 });
    expect(sizes(0, set('old', 8, 8, 13), set('n', 5, 5, 13))).toEqual({ old: 0, n: 0 });
  });
});

describe('matching PersistentVolumes to PersistentVolumeClaims', () => {
  const volume = (name: string, storage: string, more: Json = {}) =>
    object(
      name,
      { capacity: { storage }, accessModes: ['ReadWriteOnce'], storageClassName: 'm', ...more },
      { status: { phase: 'Available' }, metadata: { labels: more.labels } },
    );
  const claim = (storage: string, more: Json = {}) =>
    object('data', {
      accessModes: ['ReadWriteOnce'],
      storageClassName: 'm',
      resources: { requests: { storage } },
      ...more,
    });
  const volumes: PersistentVolume[] = [
    volume('one', '1Gi'),
    volume('five', '5Gi', { accessModes: ['ReadWriteOnce', 'ReadWriteMany'] }),
    volume('ten', '10Gi'),
    volume('classless', '1Gi', { storageClassName: undefined }),
    volume('block', '1Gi', { volumeMode: 'Block' }),
    volume('gold', '8Gi', { labels: { tier: 'gold' } }),
  ];
  test.each<[string, PersistentVolumeClaim, string | undefined]>([
    ['the smallest that fits', claim('500Mi'), 'one'],
    ['just the modes asked for before more of them', claim('2Gi'), 'gold'],
    ['a mode that few have', claim('1Gi', { accessModes: ['ReadWriteMany'] }), 'five'],
    ['too large', claim('50Gi'), undefined],
    ['no class', claim('1Gi', { storageClassName: '' }), 'classless'],
    ['block', claim('1Gi', { volumeMode: 'Block' }), 'block'],
    ['by label', claim('1Gi', { selector: { matchLabels: { tier: 'gold' } } }), 'gold'],
  ])('%s', (_, wanted, name) => expect(findBestMatchForClaim(volumes, wanted, false)?.metadata.name).toBe(name));

  test('a pre-bound volume is preferred, and is the only candidate with delayed binding', () => {
    const kept = volume('kept', '20Gi', { claimRef: { namespace: 'default', name: 'data' } });
    expect(findBestMatchForClaim([...volumes, kept], claim('1Gi'), false)?.metadata.name).toBe('kept');
    expect(findBestMatchForClaim(volumes, claim('1Gi'), true)).toBeUndefined();
  });

  test('explains why a named volume does not match', () => {
    expect(findVolumeMismatch(volumes[0]!, claim('3Gi'))).toBe('requested PV is too small');
    expect(findVolumeMismatch(volumes[3]!, claim('1Gi'))).toBe('storageClassName does not match');
  });
});

describe('schedules', () => {
  const at = (text: string) => Date.parse(text);
  test.each([
    ['*/5 * * * *', undefined, '2026-11-21T01:31:10Z', '2026-11-21T01:35:00.000Z'],
    ['0 3 * * 1', undefined, '2026-11-21T01:31:10Z', '2026-11-23T03:00:00.000Z'],
    ['0 0 13 * 5', undefined, '2026-11-21T01:31:10Z', '2026-11-27T00:00:00.000Z'],
    ['30 8 * * *', 'America/New_York', '2026-11-21T01:31:10Z', '2026-11-21T13:30:00.000Z'],
    ['@hourly', undefined, '2026-11-21T01:31:10Z', '2026-11-21T02:00:00.000Z'],
    ['@every 90s', undefined, '2026-11-21T01:31:10Z', '2026-11-21T01:32:40.000Z'],
    ['7/20,,+5 */90 * * *', undefined, '2026-11-21T00:27:00Z', '2026-11-21T00:47:00.000Z'],
    // A wildcard with a step of 1 is a plain wildcard, so the first schedule means Mondays only. The second means
    // Mondays and every other day.
    ['0 0 */1 * 1', undefined, '2026-11-21T01:31:10Z', '2026-11-23T00:00:00.000Z'],
    ['0 0 1-31/2 * 1', undefined, '2026-11-21T01:31:10Z', '2026-11-23T00:00:00.000Z'],
    // With daylight saving time, a skipped time does not fire and a repeated time fires twice.
    ['30 2 * * *', 'Europe/Berlin', '2026-03-28T12:00:00Z', '2026-03-30T00:30:00.000Z'],
    ['30 2 * * *', 'Europe/Berlin', '2026-10-25T00:30:00Z', '2026-10-25T01:30:00.000Z'],
    ['0 0 * * *', 'America/Sao_Paulo', '2018-11-03T12:00:00Z', '2018-11-05T02:00:00.000Z'],
  ])('computes the next run of %s in %s', (schedule, zone, from, next) =>
    expect(new Date(createCronJobSchedule(schedule, zone).next(at(from)) ?? 0).toISOString()).toBe(next),
  );

  test('finds the most recent missed run', () => {
    const missed = (text: string, now: string) =>
      getMissedSchedules(createCronJobSchedule(text, undefined), at('2026-11-21T01:00:30Z'), at(now));
    expect(missed('* * * * *', '2026-11-21T01:05:10Z')).toEqual({ at: at('2026-11-21T01:05:00Z'), count: 5 });
    expect(missed('* * * * *', '2027-11-21T01:05:10Z')).toEqual({
      at: at('2027-11-21T01:05:00Z'),
      count: 365 * 1440 + 5,
    });
    expect(() => missed('59 23 31 2 *', '2026-11-21T01:05:10Z')).toThrow('less than 1 second');
  });
});

test('formats, parses and selects completion indexes', () => {
  expect(formatIndexes([4, 0, 2, 3, 6, 7])).toBe('0,2-4,6,7');
  expect([...parseIndexes('0,2-4')]).toEqual([0, 2, 3, 4]);
  expect(nextIndexes(2, 5, new Set([0, 2]))).toEqual([1, 3]);
});

describe('quotas', () => {
  const pod: Pick<Pod, 'spec'> = {
    spec: {
      containers: [
        { name: 'c', resources: { requests: { cpu: '100m' }, limits: { memory: '100Mi' } } },
        { name: 'a', resources: { requests: { cpu: '50m', memory: '1Gi' } } },
      ],
    },
  };
  test('computes the usage of objects', () => {
    expect(formatQuotaUsage(computeQuotaUsage('pods', pod))).toEqual({
      pods: '1',
      'count/pods': '1',
      cpu: '150m',
      'requests.cpu': '150m',
      memory: '1Gi',
      'requests.memory': '1Gi',
      'limits.memory': '100Mi',
    });
    expect(formatQuotaUsage(computeQuotaUsage('pods', { ...pod, status: { phase: 'Succeeded' } }))).toEqual({
      'count/pods': '1',
    });
    expect(
      formatQuotaUsage(
        computeQuotaUsage('services', { spec: { type: 'NodePort', ports: [{ port: 1 }, { port: 2 }] } }),
      ),
    ).toMatchObject({ services: '1', 'services.nodeports': '2', 'services.loadbalancers': '0' });
    expect(formatQuotaUsage(computeQuotaUsage('deployments.apps', {}))).toEqual({ 'count/deployments.apps': '1' });
  });
  test('reports the resources that containers do not specify', () => {
    expect(formatMissingResources(pod, ['limits.memory', 'memory', 'pods', 'requests.cpu'])).toBe(
      'limits.memory for: a; memory for: c',
    );
  });
});

test('orders ports by hash, differently for EndpointSlices and Endpoints', () => {
  const ports: ResolvedEndpointPort[] = [
    { name: 'main', port: 8080, protocol: 'TCP' },
    { name: 'names', port: 53, protocol: 'UDP' },
  ];
  expect(sortSlicePorts(ports).map(({ name }) => name)).toEqual(['names', 'main']);
  expect(sortEndpointsPorts(ports).map(({ name }) => name)).toEqual(['main', 'names']);
});

test('computes how long taints are tolerated', () => {
  const fire = { key: 'fire', value: 'yes', effect: 'NoExecute' as const };
  const ice = { key: 'ice', effect: 'NoExecute' as const };
  expect(secondsTolerated([], [fire])).toBe(0);
  expect(secondsTolerated([{ key: 'fire', operator: 'Exists', tolerationSeconds: 8 }], [fire])).toBe(8);
  expect(secondsTolerated([{ operator: 'Exists' }], [fire, ice])).toBeUndefined();
  expect(
    secondsTolerated([{ operator: 'Exists' }, { key: 'ice', operator: 'Exists', tolerationSeconds: 3 }], [fire, ice]),
  ).toBeUndefined();
});
