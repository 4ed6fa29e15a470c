// Preflight checks for a lab on a real cluster: identifies the cluster and user, and checks for name conflicts and
// missing permissions.
import type { Client } from '#kubernetes/client/index.ts';
import { describeTarget, type Lab, type PlaceholderValues } from '../../labs/index.ts';
import type { ClusterObjectRef } from '../../progress/index.ts';
import { SessionError } from '../sessionStore.ts';
import type { LabDryRun } from './dryRun.ts';
import { attemptLabel, readOnlyTransport } from './guard.ts';
import { clientOf, type RealServer } from './world.ts';

export interface RealLabPlan extends LabDryRun {
  lab: Lab;
  values: PlaceholderValues | undefined;
  /** These fields help the user confirm that this is the intended cluster. */
  version: string;
  nodes: number;
  user: string;
  groups: readonly string[];
  uid: string;
}

const isClusterScoped = ({ namespace }: Partial<ClusterObjectRef>): boolean => namespace === undefined;

/** Formats an object reference, such as `namespace orchard` or `clusterrole press`. */
export const formatObjectName = ({ resource, name }: ClusterObjectRef): string => describeTarget({ resource, name });

/** Throws if an object with one of these names already exists, regardless of its creator. */
function assertNamesAvailable(client: Client, names: readonly ClusterObjectRef[]): void {
  for (const one of names) {
    const found = client.find(one.resource, one.name);
    if (!found) continue;
    const attempt = found.metadata.labels?.[attemptLabel];
    const whose =
      attempt === undefined
        ? 'does not belong to this lab'
        : `belongs to another lab attempt (${attemptLabel}=${attempt})`;
    throw new SessionError(
      `The ${formatObjectName(one)} already exists on this cluster and ${whose}. No changes were made.`,
    );
  }
}

/** Throws unless the user can both create and delete each cluster-scoped resource that the lab uses. */
function assertPermissions(client: Client, made: readonly ClusterObjectRef[], user: string): void {
  for (const full of new Set(made.filter(isClusterScoped).map(({ resource }) => resource))) {
    const [resource, ...group] = full.split('.');
    for (const verb of ['create', 'delete']) {
      const spec = { resourceAttributes: { verb, resource, group: group.join('.') } };
      const review = client.create('selfsubjectaccessreviews.authorization.k8s.io', {
        apiVersion: 'authorization.k8s.io/v1',
        kind: 'SelfSubjectAccessReview',
        metadata: {},
        spec,
      });
      if (!review.status?.allowed)
        throw new SessionError(
          `This lab requires permission to ${verb} ${full}, which ${user} does not have on this cluster. No changes were made.`,
        );
    }
  }
}

export const getClusterUid = (client: Client): string => client.get('namespaces', 'kube-system').metadata.uid;

export function planRealLab(
  lab: Lab,
  values: PlaceholderValues | undefined,
  dryRun: LabDryRun,
  { transport }: RealServer,
): RealLabPlan {
  const readOnly = readOnlyTransport(transport);
  const client = clientOf(readOnly);
  const uid = getClusterUid(client);
  const { username = '', groups = [] } =
    client.create('selfsubjectreviews.authentication.k8s.io', {
      apiVersion: 'authentication.k8s.io/v1',
      kind: 'SelfSubjectReview',
      metadata: {},
    }).status?.userInfo ?? {};
  assertNamesAvailable(client, [...dryRun.setupObjects.filter(isClusterScoped), ...dryRun.taskObjects]);
  assertPermissions(client, dryRun.setupObjects, username);

  const version =
    readOnly.request({ method: 'GET', path: '/version', credential: { kind: 'none' } }).body?.gitVersion ?? '';
  return { ...dryRun, lab, values, version, nodes: client.list('nodes').length, user: username, groups, uid };
}
