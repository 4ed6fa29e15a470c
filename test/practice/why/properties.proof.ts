// For random roles, volumes and nodes: `why` has a cause exactly if the simulator denies, and repairing the fields that
// it names removes the denial.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Cluster } from '#cluster/index.ts';
import { serviceAccountUser } from '#kubernetes/apiserver/users.ts';
import { deepCopy, type Json } from '#lib/json.ts';
import { createWhyContext } from '#practice/diagnosis/why/context.ts';
import { explainObject, explainSymptoms } from '#practice/diagnosis/why/explain.ts';
import { createLabWorld } from '#practice/runner/world.ts';
import { followChain } from '#practice/why/index.ts';
import type { Question, WhyContext } from '#practice/why/types.ts';
import { newSandbox, runSetup } from './sandbox.ts';

/** A variant for each field: the first one works. */
type Fields = Readonly<Record<string, readonly Json[]>>;

interface Scenario {
  /** The keys are what `where` must name, as `Kind field`. */
  fields: Fields;
  create(cluster: Cluster, values: Record<string, Json>): void;
  /** The simulator's own verdict. */
  works(context: WhyContext): boolean;
  ask(context: WhyContext): Question;
}

const namespace = 'default';
const rbac = 'rbac.authorization.k8s.io';
const attributes = {
  user: serviceAccountUser(namespace, 'deployer'),
  verb: 'list',
  isResource: true,
  path: '',
  group: 'apps',
  resource: 'deployments',
  subresource: '',
  namespace,
  name: undefined,
};

const roles: Scenario = {
  fields: {
    'Role rules[1].verbs': [['list'], ['*'], ['get', 'watch']],
    'Role rules[1].apiGroups': [['apps'], ['*'], [''], ['extensions']],
    'Role rules[1].resources': [['deployments'], ['pods', 'deployments'], ['deployment']],
    'Role rules[1].resourceNames': [[], ['web']],
    'RoleBinding subjects[0].namespace': [namespace, 'kube-public'],
    'RoleBinding subjects[0].name': ['deployer', 'deploer'],
    'RoleBinding roleRef.name': ['reader', 'readers'],
  },
  create(cluster, values) {
    const { client } = createLabWorld(cluster);
    const rule = Object.fromEntries(
      ['verbs', 'apiGroups', 'resources', 'resourceNames'].map((field) => [field, values[`Role rules[1].${field}`]]),
    );
    const head = { apiVersion: `${rbac}/v1`, metadata: { name: 'reader', namespace } };
    const other = { verbs: ['list'], apiGroups: [''], resources: ['secrets'] };
    const subject = {
      kind: 'ServiceAccount',
      name: values['RoleBinding subjects[0].name'],
      namespace: values['RoleBinding subjects[0].namespace'],
    };
    const roleRef = { apiGroup: rbac, kind: 'Role', name: values['RoleBinding roleRef.name'] };
    const objects: Json[] = [
      { ...head, kind: 'Role', rules: [other, rule] },
      { ...head, kind: 'RoleBinding', subjects: [subject], roleRef },
    ];
    for (const object of objects) client.create(`${object.kind.toLowerCase()}s.${rbac}`, object);
  },
  works: ({ cluster }) => cluster.server.authorize(attributes).allowed,
  ask: () => ({ about: 'access', attributes }),
};

const volumes: Scenario = {
  fields: {
    'PersistentVolume spec.accessModes': [['ReadWriteOnce'], ['ReadWriteOnce', 'ReadOnlyMany'], ['ReadWriteMany']],
    'PersistentVolume spec.capacity.storage': ['1Gi', '5Gi', '1G'],
    'PersistentVolume spec.volumeMode': ['Filesystem', 'Block'],
    'PersistentVolume metadata.labels': [{ tier: 'gold' }, { tier: 'gold', a: 'b' }, {}],
    'PersistentVolume spec.claimRef': [undefined, { namespace, name: 'data' }, { namespace, name: 'other' }],
  },
  create(cluster, values) {
    const { client } = createLabWorld(cluster);
    const field = (path: string): Json => values[`PersistentVolume ${path}`];
    client.create('persistentvolumes', {
      apiVersion: 'v1',
      kind: 'PersistentVolume',
      metadata: { name: 'disk', labels: field('metadata.labels') },
      spec: {
        storageClassName: 'manual',
        hostPath: { path: '/mnt' },
        accessModes: field('spec.accessModes'),
        capacity: { storage: field('spec.capacity.storage') },
        volumeMode: field('spec.volumeMode'),
        ...(field('spec.claimRef') && { claimRef: field('spec.claimRef') }),
      },
    });
    cluster.settle();
    client.create('persistentvolumeclaims', {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'data', namespace },
      spec: {
        storageClassName: 'manual',
        accessModes: ['ReadWriteOnce'],
        resources: { requests: { storage: '1Gi' } },
        selector: { matchLabels: { tier: 'gold' } },
      },
    });
  },
  works: ({ client }) => client.get('persistentvolumeclaims', 'data', namespace).status?.phase === 'Bound',
  ask: ({ client }) => ({ about: 'claim', claim: client.get('persistentvolumeclaims', 'data', namespace) }),
};

const nodes: Scenario = {
  fields: {
    'Node spec.unschedulable': [false, false, true],
    'Node spec.taints': [
      [],
      [{ key: 'team', value: 'a', effect: 'NoSchedule' }],
      [{ key: 'gpu', effect: 'PreferNoSchedule' }],
      [{ key: 'team', value: 'b', effect: 'NoSchedule' }],
    ],
    'Pod spec.nodeSelector': [{ disk: 'ssd' }, { disk: 'ssd' }, { disk: 'hdd' }],
    'Pod spec.containers[*].resources.requests.cpu': ['10m', '500m', '64'],
  },
  create(cluster, values) {
    const { client } = createLabWorld(cluster);
    const spec = { unschedulable: values['Node spec.unschedulable'], taints: values['Node spec.taints'] };
    client.patch('nodes', 'node02', undefined, { metadata: { labels: { disk: 'ssd' } }, spec }, { type: 'merge' });
    cluster.settle();
    const resources = { requests: { cpu: values['Pod spec.containers[*].resources.requests.cpu'] } };
    client.create('pods', {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'web', namespace },
      spec: {
        nodeSelector: values['Pod spec.nodeSelector'],
        tolerations: [{ key: 'team', value: 'a' }],
        containers: [{ name: 'web', image: 'nginx', resources }],
      },
    });
  },
  works: ({ client }) => client.get('pods', 'web', namespace).spec.nodeName !== undefined,
  ask: ({ client }) => ({ about: 'pod', pod: client.get('pods', 'web', namespace) }),
};

it.each(Object.entries({ roles, volumes, nodes }))(
  'agrees with the simulator about %s',
  { tags: ['nightly'] },
  async (_, { fields, create, works, ask }) => {
    const variants = fc.record(
      Object.fromEntries(Object.entries(fields).map(([field, values]) => [field, fc.constantFrom(...values)])),
    );
    let repairs = 0;
    for (const values of (await fc.sample(variants, { seed: 51, numRuns: 25 })).map((each) => ({ ...each }))) {
      for (;;) {
        const cluster = newSandbox();
        create(cluster, values);
        cluster.advance(cluster.now + 1000);
        const context = createWhyContext(cluster.state);
        const { cause } = followChain(ask(context), context);
        expect(cause === undefined, JSON.stringify(values)).toBe(works(context));
        if (!cause) break;
        // Each round must name a field that is not yet repaired, so the loop ends.
        const named = cause.where.map((location) => ('kind' in location ? `${location.kind} ${location.field}` : ''));
        const wrong = named.filter(
          (field) => field in fields && JSON.stringify(values[field]) !== JSON.stringify(fields[field]?.[0]),
        );
        expect(wrong.length > 0, JSON.stringify({ values, named })).toBe(true);
        for (const field of wrong) values[field] = fields[field]?.[0];
        repairs++;
      }
    }
    expect(repairs).toBeGreaterThan(10);
  },
);

it('does not change the cluster', () => {
  const cluster = newSandbox();
  runSetup(cluster, 'kubectl create deployment web --image=busybox:1.37 -- wget api\nsleep 30');
  const before = deepCopy(cluster.state);
  expect(explainSymptoms(cluster.state).state).toBe('failing');
  explainObject(cluster.state, { type: 'deploy', name: 'web', namespace });
  expect(deepCopy(cluster.state)).toEqual(before);
});
