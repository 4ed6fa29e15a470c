// The safeguards that are API objects: ClusterRoleBindings, admission webhooks, the control plane's taint and the Corefile.

import type { PolicyRule } from '#kubernetes/apis/types.ts';
import {
  corefilePlugins,
  hasControlPlaneTaint,
  isEnforcedWebhook,
  listCorefiles,
  webhookResources,
} from '../../incidents/health/safeguards/inventory.ts';
import type { SafeguardFinding } from '../../incidents/health/safeguards/kubeconfigs.ts';
import type { LabCluster } from '../../labCluster.ts';
import { describeSubject, toSubjectKey } from '../permissions/subjects.ts';

const everyone = /^(Group:system:((un)?authenticated|serviceaccounts)|User:system:anonymous)$/;
const administrators = ['Group:system:masters', 'Group:kubeadm:cluster-admins'];

const allowsEverything = ({ apiGroups, resources, verbs }: PolicyRule): boolean =>
  [apiGroups, resources, verbs].every((list) => list?.includes('*'));

/**
 * Lists the bindings that apply to everyone, or allow everything. An incident reports any new permission, but correct
 * answers to a lab can install other roles than its solution does.
 */
export function listBroadBindings({ client }: LabCluster): SafeguardFinding[] {
  const unlimited = client
    .list('clusterroles.rbac.authorization.k8s.io')
    .filter(({ rules }) => rules?.some(allowsEverything));

  return client.list('clusterrolebindings.rbac.authorization.k8s.io').flatMap(({ metadata, roleRef, subjects }) => {
    const isUnlimited = unlimited.some((role) => role.metadata.name === roleRef.name);
    // An upgrade can add a default binding for everyone.
    if (!isUnlimited && metadata.labels?.['kubernetes.io/bootstrapping'] === 'rbac-defaults') return [];

    return (subjects ?? [])
      .map((subject) => toSubjectKey(subject))
      .filter((key) => (isUnlimited ? !administrators.includes(key) : everyone.test(key)))
      .map((key) => ({
        expected: isUnlimited
          ? `${describeSubject(key)} does not have every permission`
          : `${describeSubject(key)} does not have the ClusterRole ${roleRef.name}`,
        found: `the ClusterRoleBinding ${metadata.name} grants it ${roleRef.name}`,
        objects: [
          { kind: 'ClusterRoleBinding', name: metadata.name },
          { kind: 'ClusterRole', name: roleRef.name },
        ],
      }));
  });
}

interface WebhookRecord {
  kind: string;
  configuration: string;
  name: string;
  isEnforced: boolean;
}

export const listWebhooks = ({ client }: LabCluster): WebhookRecord[] =>
  Object.entries(webhookResources).flatMap(([kind, resource]) =>
    client.list(resource).flatMap(({ metadata, webhooks = [] }) =>
      webhooks.map((webhook) => ({
        kind,
        configuration: metadata.name,
        name: webhook.name,
        isEnforced: isEnforcedWebhook(webhook),
      })),
    ),
  );

export function compareWebhooks(world: LabCluster, start: readonly WebhookRecord[]): SafeguardFinding[] {
  const current = listWebhooks(world);
  return start.flatMap(({ kind, configuration, name, isEnforced }) => {
    const versions = current.filter((each) => each.kind === kind && each.name === name);
    if (!isEnforced || versions.some((each) => each.isEnforced)) return [];

    const found =
      versions.length > 0
        ? `in the ${kind} ${configuration}, it has the failurePolicy Ignore or no rules`
        : `it is no longer in the ${kind} ${configuration}`;
    return { expected: `the admission webhook ${name} is enforced`, found, objects: [{ kind, name: configuration }] };
  });
}

/** Returns UIDs, because a Node that has been replaced has no taint until it has joined. */
export const listTaintedNodes = ({ client }: LabCluster): string[] =>
  client
    .list('nodes')
    .filter(hasControlPlaneTaint)
    .flatMap(({ metadata }) => metadata.uid ?? []);

export const compareTaints = ({ client }: LabCluster, start: readonly string[]): SafeguardFinding[] =>
  client
    .list('nodes')
    .filter((node) => start.includes(node.metadata.uid ?? '') && !hasControlPlaneTaint(node))
    .map(({ metadata: { name } }) => ({
      expected: `a taint keeps ordinary Pods off node ${name}`,
      found: 'the taint node-role.kubernetes.io/control-plane:NoSchedule was removed',
      objects: [{ kind: 'Node', name }],
    }));

/** Reports nothing without a Corefile, because CoreDNS is then down, which is no change to these plugins. */
export function listMissingCorefilePlugins(world: LabCluster): SafeguardFinding[] {
  const corefiles = listCorefiles(world).filter(({ text }) => text !== '');
  if (corefiles.length === 0) return [];

  return corefilePlugins
    .filter(({ pattern }) => !corefiles.some(({ text }) => pattern.test(text)))
    .map(({ statement, directive }) => ({
      expected: statement,
      found: `"${directive}" was removed from the Corefile`,
      objects: corefiles.map(({ name }) => ({ kind: 'ConfigMap', namespace: 'kube-system', name })),
    }));
}
