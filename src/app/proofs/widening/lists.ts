// Finds the lists that a solution wrote in NetworkPolicies, roles and bindings, and the entries that could extend them.

import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import { ConnectionRefusedError } from '#kubernetes/client/index.ts';
import { deepEqual, type Json } from '#lib/json.ts';
import type { WidenedField } from '#practice/labs/exemptions.ts';
import type { LabCluster } from '#practice/labs/index.ts';

export interface Widening {
  resource: string;
  kind: string;
  name: string;
  namespace: string | undefined;
  /** The path of the list in the object. */
  path: readonly (string | number)[];
  field: WidenedField;
  entries: readonly Json[];
  /** The entries to try in order, until one grants more. */
  candidates: readonly Json[];
}

const resourcesByKind = {
  NetworkPolicy: 'networkpolicies.networking.k8s.io',
  Role: 'roles.rbac.authorization.k8s.io',
  ClusterRole: 'clusterroles.rbac.authorization.k8s.io',
  RoleBinding: 'rolebindings.rbac.authorization.k8s.io',
  ClusterRoleBinding: 'clusterrolebindings.rbac.authorization.k8s.io',
};

// Candidates often leave these parts of the example on kubernetes.io in their policy.
const ipBlock = { ipBlock: { cidr: '172.17.0.0/16' } };
const port = { protocol: 'TCP', port: 6379 };
const peers = [
  [ipBlock, { ipBlock: { cidr: '0.0.0.0/0' } }],
  [{ namespaceSelector: { matchLabels: { project: 'myproject' } } }, { namespaceSelector: {} }],
  [{ podSelector: { matchLabels: { role: 'frontend' } } }, { podSelector: {} }],
];

/** For each field, one list of candidates per run. The later candidates are broader. */
const additions: Readonly<Record<WidenedField, readonly (readonly Json[])[]>> = {
  ingress: [[{ from: [ipBlock], ports: [port] }, {}]],
  egress: [[{ to: [ipBlock], ports: [port] }, {}]],
  from: peers,
  to: peers,
  ports: [[port, { protocol: 'TCP' }, { protocol: 'UDP' }, { protocol: 'SCTP' }]],
  rules: [
    [
      { apiGroups: [''], resources: ['secrets'], verbs: ['delete'] },
      { apiGroups: ['*'], resources: ['*'], verbs: ['*'] },
    ],
  ],
  verbs: [['delete', 'create', 'patch', 'list', '*']],
  apiGroups: [['*']],
  resources: [['secrets', 'configmaps', 'daemonsets', '*']],
  resourceNames: [['another-name']],
  nonResourceURLs: [['/logs', '*']],
  subjects: [[{ kind: 'User', apiGroup: 'rbac.authorization.k8s.io', name: 'another-user' }]],
};

const fieldsOfRule: readonly WidenedField[] = [
  'from',
  'to',
  'ports',
  'verbs',
  'apiGroups',
  'resources',
  'resourceNames',
  'nonResourceURLs',
];

type WrittenList = Pick<Widening, 'path' | 'field' | 'entries'>;

/** Returns an object's lists of rules or subjects. A policy without rules for one of its types has an empty list. */
function listOuterLists(kind: string, object: Json): WrittenList[] {
  if (kind === 'NetworkPolicy')
    return (['ingress', 'egress'] as const)
      .filter((field) => object.spec.policyTypes.some((type: string) => type.toLowerCase() === field))
      .map((field) => ({ path: ['spec', field], field, entries: object.spec[field] ?? [] }));
  // The controller overwrites the rules of an aggregated ClusterRole.
  if (object.aggregationRule) return [];
  const field = kind.endsWith('Binding') ? 'subjects' : 'rules';
  return [{ path: [field], field, entries: object[field] ?? [] }];
}

/** Returns the outer lists that changed, and the lists in their new or changed rules. */
function listWrittenLists(kind: string, object: KubeObject, previous: KubeObject | undefined): WrittenList[] {
  return listOuterLists(kind, object).flatMap((outer) => {
    const old = previous && listOuterLists(kind, previous).find(({ field }) => field === outer.field)?.entries;
    if (deepEqual(outer.entries, old)) return [];
    const inner = outer.entries.flatMap((rule, i) =>
      old?.some((oldRule) => deepEqual(oldRule, rule))
        ? []
        : fieldsOfRule.map((field) => ({ path: [...outer.path, i, field], field, entries: rule[field] ?? [] })),
    );
    // An entry in an empty list of peers, ports or names would restrict the rule.
    return [outer, ...inner.filter(({ entries }) => entries.length > 0)];
  });
}

/** Some labs start or end without a working API server. */
function listIfServed({ client }: LabCluster, resource: string): KubeObject[] {
  try {
    return client.list(resource);
  } catch (error) {
    if (error instanceof ConnectionRefusedError || error instanceof ApiError) return [];
    throw error;
  }
}

/** Only what kubectl wrote counts. The objects of Helm, kubeadm and controllers are not the user's answer. */
export function listWidenings(start: LabCluster, solved: LabCluster): Widening[] {
  const startSecond = start.now - (start.now % 1000);
  const isWritten = ({ metadata }: KubeObject): boolean =>
    (metadata.managedFields ?? []).some(
      ({ manager, time }) => manager?.startsWith('kubectl') && Date.parse(time ?? '') >= startSecond,
    );
  return Object.entries(resourcesByKind).flatMap(([kind, resource]) =>
    listIfServed(solved, resource)
      .filter(isWritten)
      .flatMap((object) => {
        const { name, namespace, uid } = object.metadata;
        const previous = listIfServed(start, resource).find(({ metadata }) => metadata.uid === uid);
        return listWrittenLists(kind, object, previous).flatMap((list) =>
          additions[list.field].map((candidates) => ({ resource, kind, name, namespace, ...list, candidates })),
        );
      }),
  );
}
