// kustomize's legacy output order: dependencies first, webhook configurations last.
import { compareText } from '#lib/strings.ts';
import { idOf, type KustomizeResource, type ResourceId } from './resource.ts';

const first = [
  'Namespace',
  'ResourceQuota',
  'StorageClass',
  'CustomResourceDefinition',
  'ServiceAccount',
  'PodSecurityPolicy',
  'Role',
  'ClusterRole',
  'RoleBinding',
  'ClusterRoleBinding',
  'ConfigMap',
  'Secret',
  'Endpoints',
  'Service',
  'LimitRange',
  'PriorityClass',
  'PersistentVolume',
  'PersistentVolumeClaim',
  'Deployment',
  'StatefulSet',
  'CronJob',
  'PodDisruptionBudget',
];
const last = ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration'];

export interface LegacySortOptions {
  orderFirst?: readonly string[];
  orderLast?: readonly string[];
}

function rankOf(kind: string, { orderFirst = first, orderLast = last }: LegacySortOptions): number {
  const early = orderFirst.indexOf(kind);
  if (early >= 0) return early - orderFirst.length;
  return orderLast.indexOf(kind) + 1;
}

const kindKey = ({ group, version, kind }: ResourceId): string =>
  [group || '~G', version || '~V', kind || '~K'].join('_');
const idKey = (id: ResourceId): string => [kindKey(id), id.namespace || '~X', id.name || '~N'].join('|');

export function sortInLegacyOrder(
  resources: readonly KustomizeResource[],
  lists: LegacySortOptions = {},
): KustomizeResource[] {
  return [...resources].sort((left, right) => {
    const a = idOf(left);
    const b = idOf(right);
    return (
      rankOf(a.kind, lists) - rankOf(b.kind, lists) ||
      compareText(kindKey(a), kindKey(b)) ||
      compareText(idKey(a), idKey(b))
    );
  });
}
