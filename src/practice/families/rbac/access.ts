// Subjects and permissions: how they are drawn, described, and written as rules.
import type { PolicyRule } from '#kubernetes/apis/types.ts';
import { parseResourceName, type ResourceAccess } from '../../labs/checks/permissions/spec.ts';
import type { TaskDraw } from '../draw.ts';
import type { TaskLevel } from '../family.ts';
import { coreManifest, type Manifest, namespaceManifest } from '../manifests.ts';
import { clientNames, serverNames, teamNames, userNames } from '../names.ts';
import { code, codeList, presentItems } from '../text.ts';

export interface Subject {
  kind: 'User' | 'Group' | 'ServiceAccount';
  name: string;
  namespace?: string;
}

export function drawSubject(
  draw: TaskDraw,
  namespace: string,
  kinds: readonly Subject['kind'][] = ['User', 'Group', 'ServiceAccount', 'ServiceAccount'],
): Subject {
  const kind = draw.pick(kinds);
  if (kind === 'ServiceAccount') return { kind, name: draw.name(clientNames), namespace };
  return { kind, name: draw.name(kind === 'User' ? userNames : teamNames) };
}

export const nameSubject = ({ kind, name }: Subject): string =>
  `${kind === 'ServiceAccount' ? kind : kind.toLowerCase()} ${code(name)}`;

export const describeSubject = (subject: Subject): string =>
  `the ${nameSubject(subject)}${subject.namespace ? ` in namespace ${code(subject.namespace)}` : ''}`;

export const usernameOf = ({ name, namespace }: Subject): string =>
  namespace ? `system:serviceaccount:${namespace}:${name}` : name;

/** The fields of an `authz` check. A group is represented by one of its members. */
export const identityOf = (subject: Subject): { user: string; groups?: string[] } =>
  subject.kind === 'Group' ? { user: 'member', groups: [subject.name] } : { user: usernameOf(subject) };

export const impersonate = (subject: Subject): string =>
  subject.kind === 'Group' ? `--as=member --as-group=${subject.name}` : `--as=${usernameOf(subject)}`;

type AccessFeature = 'core' | 'group' | 'subresource' | 'named' | 'custom' | 'cluster';

export interface Access {
  feature: AccessFeature;
  verbs: string[];
  /** For example `pods` or `deployments.apps/scale`. */
  resource: string;
  /** The plural that the task uses or, if there is a `name`, the kind. */
  noun: string;
  name?: string;
}

const nouns: Record<AccessFeature, Record<string, string>> = {
  core: { pods: 'Pods', services: 'Services', persistentvolumeclaims: 'PersistentVolumeClaims' },
  group: {
    'deployments.apps': 'Deployments',
    'statefulsets.apps': 'StatefulSets',
    'daemonsets.apps': 'DaemonSets',
    'cronjobs.batch': 'CronJobs',
    'ingresses.networking.k8s.io': 'Ingresses',
  },
  subresource: {
    'pods/log': 'the logs of Pods',
    'pods/exec': 'the `exec` subresource of Pods',
    'deployments.apps/scale': 'the `scale` subresource of Deployments',
  },
  named: { configmaps: 'ConfigMap', secrets: 'Secret' },
  custom: {
    'backuppolicies.ops.example.com': 'BackupPolicy',
    'searchindexes.data.example.com': 'SearchIndex',
    'mailboxes.apps.example.com': 'Mailbox',
  },
  cluster: {
    nodes: 'nodes',
    persistentvolumes: 'PersistentVolumes',
    'storageclasses.storage.k8s.io': 'StorageClasses',
  },
};

/** No list has `deletecollection`, which therefore serves as an excess. */
const verbLists = ['get list', 'get list watch', 'create delete', 'get list delete', 'get update patch', 'list create'];

export function drawAccess(draw: TaskDraw, feature: AccessFeature): Access {
  const resource = draw.name(Object.keys(nouns[feature]));
  const access = { feature, resource, noun: nouns[feature][resource] ?? resource };
  if (feature === 'named')
    return { ...access, verbs: draw.pick(['get', 'get update', 'get patch']).split(' '), name: draw.name(serverNames) };
  const subresourceVerbs = { log: 'get', exec: 'get create', scale: 'get patch' };
  const own = Object.entries(subresourceVerbs).find(([name]) => resource.endsWith(`/${name}`));
  return { ...access, verbs: (own?.[1] ?? draw.pick(verbLists)).split(' ') };
}

/** One plain permission at level 1, and up to two with special features above it. */
export function drawAccesses(draw: TaskDraw, level: TaskLevel, isClusterWide = false): Access[] {
  const first: AccessFeature = isClusterWide ? 'cluster' : draw.pick(['core', 'group']);
  const special: AccessFeature[] = isClusterWide
    ? ['group', 'subresource', 'custom']
    : ['subresource', 'named', 'custom'];
  return [first, ...draw.sample(special, level - 1)].map((feature) => drawAccess(draw, feature));
}

/** A built-in resource needs the same commands in any API group. */
export const shapeOfAccesses = (accesses: readonly Access[]): string[] =>
  accesses.map(({ feature }) => (['core', 'group', 'cluster'].includes(feature) ? 'resource' : feature));

export function describeAccess({ feature, verbs, noun, name }: Access): string {
  const target = name ? `the ${noun} ${code(name)}` : feature === 'custom' ? `${noun} custom resources` : noun;
  return `${codeList(verbs)} on ${target}`;
}

export const describeAccesses = (accesses: readonly Access[]): string =>
  accesses
    .map(describeAccess)
    .join(accesses.length > 2 ? '; ' : ', and ')
    .replace(/; ([^;]+)$/, '; and $1');

export function ruleOf({ verbs, resource: qualified, name }: Access): PolicyRule {
  const { group, resource, subresource } = parseResourceName(qualified);
  const resources = [subresource ? `${resource}/${subresource}` : resource];
  return { apiGroups: [group], resources, ...(name && { resourceNames: [name] }), verbs };
}

/** Without a namespace, the requests are cluster-wide. */
export const requestsOf = (accesses: readonly Access[], namespace?: string): ResourceAccess[] =>
  accesses.map(({ verbs, resource, name }) => ({
    verbs,
    resources: [resource],
    ...(name && { name }),
    ...(namespace && { namespace }),
  }));

function crdManifest({ resource: name, noun: kind }: Access): Manifest {
  const { group, resource: plural } = parseResourceName(name);
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name },
    spec: {
      group,
      scope: 'Namespaced',
      names: { kind, plural },
      versions: [{ name: 'v1', served: true, storage: true, schema }],
    },
  };
}

const accountManifest = ({ name, namespace = 'default' }: Subject): Manifest =>
  coreManifest('ServiceAccount', name, namespace);

/** The namespaces, and the ServiceAccounts, definitions and named objects that the subjects and permissions refer to. */
export const listPrerequisites = (
  namespaces: readonly [string, ...string[]],
  subjects: readonly Subject[],
  accesses: readonly Access[],
): Manifest[] =>
  presentItems([
    ...[...new Set(namespaces)].map((name) => namespaceManifest(name)),
    ...subjects.map((subject) => subject.kind === 'ServiceAccount' && accountManifest(subject)),
    ...accesses.map((access) => access.feature === 'custom' && crdManifest(access)),
    ...accesses.flatMap(({ name, noun: kind }) =>
      name ? namespaces.map((namespace) => coreManifest(kind, name, namespace)) : [],
    ),
  ]);

/** One sentence for each feature of the permissions that is easy to get wrong. */
export function explainAccesses(accesses: readonly Access[]): string[] {
  const sentences = accesses.map((access) => {
    const { apiGroups = [], resources = [] } = ruleOf(access);
    const group = codeList(apiGroups);
    const resource = codeList(resources);
    if (access.feature === 'subresource') return `A subresource is a separate resource in a rule: ${resource}.`;
    if (access.name) return `\`resourceNames\` limits a rule to the ${access.noun} ${code(access.name)}.`;
    return `A rule names ${resource} in the ${apiGroups[0] ? `API group ${group}` : 'core API group, `""`'}.`;
  });
  return presentItems([
    ...sentences,
    accesses.length > 1 && 'A rule allows each of its verbs on each of its resources, so use separate rules.',
  ]);
}
