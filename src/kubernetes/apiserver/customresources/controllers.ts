// The API server's CustomResourceDefinition controllers: they accept a CRD's names and delete its custom resources when
// it is deleted.

import { joinErrorMessages } from '#lib/errors.ts';
import { deepEqual, type Json } from '#lib/json.ts';
import type { RequeueAt } from '#lib/sim/index.ts';
import { formatTime, type KubeObject } from '../../apimachinery/object.ts';
import { ApiError } from '../../apimachinery/status.ts';
import { approvalOf } from '../../apis/apiextensions/customresourcedefinition/approval.ts';
import type { Client, Component, ComponentContext, Credential } from '../../client/index.ts';
import { cleanupFinalizer } from '../registry/customResourceDefinitions.ts';
import { crdRegistrationController } from './registration.ts';
import { isEstablished } from './resource.ts';

const resource = 'customresourcedefinitions.apiextensions.k8s.io';
const credential: Credential = { kind: 'component', user: 'system:apiserver', groups: ['system:masters'] };
/** How long to wait before rechecking custom resources that are still terminating. */
const recheckIntervalMs = 5000;

const nameFields = ['plural', 'singular', 'shortNames', 'kind', 'listKind'] as const;
const reasons: Readonly<Record<string, string>> = {
  plural: 'PluralConflict',
  singular: 'SingularConflict',
  shortNames: 'ShortNamesConflict',
  kind: 'KindConflict',
  listKind: 'ListKindConflict',
};
const toArray = (value: Json): string[] => (Array.isArray(value) ? value : value ? [value] : []);

/** Returns the names that other CRDs in the group already use. Resource names and kinds are checked separately. */
function usedNames(others: readonly KubeObject[], fields: readonly string[]): Set<string> {
  return new Set(others.flatMap(({ status }) => fields.flatMap((field) => toArray(status?.acceptedNames?.[field]))));
}

interface Names {
  accepted: Json;
  condition: Json;
}

function formatNameConflict(used: readonly string[]): string {
  const texts = used.map((name) => `${JSON.stringify(name)} is already in use`);
  return joinErrorMessages(texts);
}

function acceptNames(definition: KubeObject, others: readonly KubeObject[]): Names {
  const { names } = definition.spec;
  const before = definition.status?.acceptedNames ?? {};
  const inUse = {
    resources: usedNames(others, ['plural', 'singular', 'shortNames']),
    kinds: usedNames(others, ['kind', 'listKind']),
  };
  const accepted: Json = names.categories ? { categories: names.categories } : {};
  let conflict: { reason: string; message: string } | undefined;
  for (const field of nameFields) {
    const used = toArray(names[field]).filter((name) =>
      (field === 'kind' || field === 'listKind' ? inUse.kinds : inUse.resources).has(name),
    );
    // If there are several conflicts, the last one is reported.
    if (used.length > 0) conflict = { reason: reasons[field] as string, message: formatNameConflict(used) };
    const value = used.length > 0 ? before[field] : names[field];
    if (value !== undefined) accepted[field] = value;
  }

  const condition = conflict
    ? { type: 'NamesAccepted', status: 'False', ...conflict }
    : { type: 'NamesAccepted', status: 'True', reason: 'NoConflicts', message: 'no conflicts found' };
  return { accepted, condition };
}

/** Sets a condition. Its lastTransitionTime changes only if its status changes. */
function withCondition(conditions: readonly Json[], condition: Json, now: number): Json[] {
  const before = conditions.find((c) => c.type === condition.type);
  const lastTransitionTime = before?.status === condition.status ? before.lastTransitionTime : formatTime(now);
  const { type, status, reason, message } = condition;
  const set = { lastTransitionTime, message, reason, status, type };
  return before ? conditions.map((c) => (c === before ? set : c)) : [...conditions, set];
}

/** Accepts a CRD's names if they do not conflict. From then on, the resource is served. */
export function acceptCrdNames(name: string, client: Client, now: number): void {
  const definition = client.find(resource, name);
  if (!definition || definition.metadata.deletionTimestamp) return;

  const others = client
    .list(resource)
    .filter((other) => other.spec.group === definition.spec.group && other.metadata.name !== name);
  const { accepted, condition } = acceptNames(definition, others);
  const established = isEstablished(definition);
  const isAccepted = condition.status === 'True';
  const first = {
    type: 'Established',
    status: isAccepted ? 'True' : 'False',
    reason: isAccepted ? 'InitialNamesAccepted' : 'NotAccepted',
    message: isAccepted ? 'the initial names have been accepted' : 'not all names are accepted',
  };
  const approval = approvalOf(definition);
  let conditions: Json[] = definition.status?.conditions ?? [];
  if (approval)
    conditions = withCondition(conditions, { type: 'KubernetesAPIApprovalPolicyConformant', ...approval }, now);
  conditions = withCondition(conditions, condition, now);
  if (!established) conditions = withCondition(conditions, first, now);

  const status = {
    ...definition.status,
    acceptedNames: accepted,
    conditions,
    storedVersions: definition.status?.storedVersions ?? [],
  };
  if (!deepEqual(status, definition.status))
    client.updateStatus(resource, definition, (draft) => Object.assign(draft, { status }));
}

const names: Component = {
  name: 'crd-naming-condition-controller',
  credential,
  watches: [{ resource }],
  reconcile(name, { client, now }) {
    acceptCrdNames(name, client, now);
    return undefined;
  },
};

function listRemainingResources(definition: KubeObject, { client }: ComponentContext): KubeObject[] {
  try {
    return isEstablished(definition) ? client.list(definition.metadata.name) : [];
  } catch (error) {
    if (error instanceof ApiError && error.code === 404) return [];
    throw error;
  }
}

function setTerminatingCondition(
  definition: KubeObject,
  reason: string,
  message: string,
  { client, now }: ComponentContext,
): KubeObject {
  return client.updateStatus(resource, definition, (draft) => {
    draft.status = {
      ...draft.status,
      conditions: withCondition(
        draft.status?.conditions ?? [],
        { type: 'Terminating', status: 'True', reason, message },
        now,
      ),
    };
  });
}

function deleteCustomResources(definition: KubeObject, context: ComponentContext): RequeueAt {
  const { client, now } = context;
  const objects = listRemainingResources(definition, context);
  if (objects.length === 0) {
    client.update(resource, definition, (draft) => {
      draft.metadata.finalizers = (draft.metadata.finalizers ?? []).filter((f) => f !== cleanupFinalizer);
    });
    return undefined;
  }
  setTerminatingCondition(definition, 'InstanceDeletionInProgress', 'CustomResource deletion is in progress', context);
  const toDelete = objects.filter(({ metadata }) => !metadata.deletionTimestamp);
  for (const { metadata } of toDelete) client.delete(definition.metadata.name, metadata.name, metadata.namespace);
  // Requeue before removing the finalizer, so that watchers see the deletions while the kind is still served.
  return toDelete.length > 0 ? now : now + recheckIntervalMs;
}

const crdFinalizerController: Component = {
  name: 'crd-finalizer',
  credential,
  watches: [{ resource }],
  reconcile(name, context) {
    const definition = context.client.find(resource, name);
    if (!definition?.metadata.deletionTimestamp || !definition.metadata.finalizers?.includes(cleanupFinalizer))
      return undefined;
    return deleteCustomResources(definition, context);
  },
};

export const customResourceControllers: readonly Component[] = [
  names,
  crdFinalizerController,
  crdRegistrationController,
];
