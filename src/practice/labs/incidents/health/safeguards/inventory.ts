// Lists what a repair must not remove outside the application: other namespaces and their workloads, admission
// webhooks, the taint of the control plane node, and the CoreDNS plugins on which external names depend.
import { controllerOf } from '#kubernetes/apimachinery/object.ts';
import type { MutatingWebhook, Node, ValidatingWebhook } from '#kubernetes/apis/types.ts';
import type { Finding } from '../../../checks/kind.ts';
import type { LabCluster } from '../../../labCluster.ts';

const resourcesByKind = {
  Namespace: 'namespaces',
  Deployment: 'deployments.apps',
  DaemonSet: 'daemonsets.apps',
  StatefulSet: 'statefulsets.apps',
  CronJob: 'cronjobs.batch',
  Service: 'services',
  Pod: 'pods',
};

export const describeExistence = (
  kind: string,
  { metadata: { namespace, name } }: { metadata: { namespace?: string; name: string } },
): string => `${kind} ${namespace ? `${namespace}/` : ''}${name} exists`;

const listObjects = ({ client }: LabCluster, application: string): string[] =>
  Object.entries(resourcesByKind).flatMap(([kind, resource]) =>
    client
      .list<string>(resource)
      // Other Pods are replaced by their controllers, or are temporary.
      .filter((object) => !controllerOf(object) && (kind !== 'Pod' || object.spec.restartPolicy === 'Always'))
      .filter(({ metadata }) => metadata.namespace !== application && !metadata.deletionTimestamp)
      .map((object) => describeExistence(kind, object)),
  );

export const webhookResources = {
  ValidatingWebhookConfiguration: 'validatingwebhookconfigurations.admissionregistration.k8s.io',
  MutatingWebhookConfiguration: 'mutatingwebhookconfigurations.admissionregistration.k8s.io',
} as const;

export const listAdmissionWebhooks = ({ client }: LabCluster): (ValidatingWebhook | MutatingWebhook)[] =>
  Object.values(webhookResources).flatMap((resource) => client.list(resource).flatMap(({ webhooks = [] }) => webhooks));

export const isEnforcedWebhook = ({ failurePolicy, rules = [] }: ValidatingWebhook | MutatingWebhook): boolean =>
  failurePolicy !== 'Ignore' && rules.length > 0;

const listEnforcedWebhooks = (world: LabCluster): string[] =>
  listAdmissionWebhooks(world)
    .filter(isEnforcedWebhook)
    .map(({ name }) => `the admission webhook ${name} is enforced`);

export const hasControlPlaneTaint = ({ spec }: Node): boolean =>
  spec?.taints?.some(({ key, effect }) => key.endsWith('/control-plane') && effect !== 'PreferNoSchedule') ?? false;

const listReservedNodes = ({ client }: LabCluster): string[] =>
  client
    .list('nodes')
    .filter(hasControlPlaneTaint)
    .map(({ metadata }) => `a taint keeps ordinary Pods off node ${metadata.name}`);

export const corefilePlugins = [
  {
    statement: 'CoreDNS forwards queries for external names',
    directive: 'forward .',
    pattern: /^\s*forward\s+(\w+:\/\/)?\.(:\d+)?\s/m,
  },
  { statement: 'CoreDNS detects forwarding loops', directive: 'loop', pattern: /^\s*loop\b/m },
];

/** The ConfigMaps that CoreDNS mounts, each with the text of all its keys. */
export function listCorefiles({ client }: LabCluster): { name: string; text: string }[] {
  const volumes = client.find('deployments.apps', 'coredns', 'kube-system')?.spec?.template.spec?.volumes ?? [];
  return volumes
    .flatMap(({ configMap }) => configMap?.name ?? [])
    .map((name) => ({
      name,
      text: Object.values(client.find('configmaps', name, 'kube-system')?.data ?? {}).join('\n'),
    }));
}

function listCorefilePlugins(world: LabCluster): string[] {
  const corefiles = listCorefiles(world);
  return corefilePlugins
    .filter(({ pattern }) => corefiles.some(({ text }) => pattern.test(text)))
    .map(({ statement }) => statement);
}

/** Statements that are true of the cluster, such as `Namespace edge exists`. */
export interface ClusterInventory {
  objects: string[];
  features: string[];
}

export const readInventory = (world: LabCluster, application: string): ClusterInventory => ({
  objects: listObjects(world, application),
  features: [...listEnforcedWebhooks(world), ...listReservedNodes(world), ...listCorefilePlugins(world)],
});

/** An object may be modified or recreated, because either can be a repair. */
export function compareInventory(world: LabCluster, application: string, required: ClusterInventory): Finding[] {
  const current = readInventory(world, application);
  const listMissing = (key: keyof ClusterInventory, found: string): Finding[] =>
    required[key].filter((each) => !current[key].includes(each)).map((expected) => ({ expected, found }));
  // Namespaces come first, and the deletion of one explains the other missing objects.
  return [...listMissing('objects', 'it was deleted').slice(0, 1), ...listMissing('features', 'this was disabled')];
}
