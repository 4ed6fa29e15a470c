// Lists the objects and files that the user changed in an attempt, for a bug report.
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { allMachines } from '#cluster/state.ts';
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import { builtInResources } from '#kubernetes/apis/resources.ts';
import { deepEqual, getOwn, isObject, type Json } from '#lib/json.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import { SecretMask } from '../../review/secretMask.ts';
import type { RecordedAttempt } from './grading.ts';

interface UserChange {
  name: string;
  action: 'created' | 'changed' | 'written' | 'deleted';
  /** The content after the change. Undefined if it was deleted, or must not or cannot be shown. */
  text: string | undefined;
}

export interface UserChanges {
  objects: readonly UserChange[];
  files: readonly UserChange[];
}

/** Only components write these. */
const componentKey =
  /^\/registry\/(?:events|leases|masterleases|ranges|ipaddresses|services\/endpoints)\/|\/kube-root-ca\.crt$/;
const componentPath =
  /^\/(?:run|proc|sys|dev|var\/(?:log|cache|run|lib(?!\/kubelet\/[^/]+$)))\/|\/(?:\.cache|\.kube\/cache)\/|\/\.\w+_history$/;

/** Binary data, a kubeconfig with credentials, or the keys that encrypt Secrets. */
const privateContent = /\0|\bkind\W+(?:Config|EncryptionConfiguration)\b/;

const appliedAnnotation = 'kubectl.kubernetes.io/last-applied-configuration';

/** Removes what the API server and the controllers maintain. An encrypted object is a string. */
function withoutGeneratedFields(object: Json): Json {
  if (!isObject(object?.metadata)) return object;
  const { status: _status, metadata, ...content } = object;
  const { name, namespace, labels, finalizers, ownerReferences } = metadata;
  const { [appliedAnnotation]: _applied, ...annotations } = metadata.annotations ?? {};
  const kept = { name, namespace, labels, finalizers, ownerReferences, annotations };
  const isSet = ([, value]: [string, Json]): boolean => Object.keys(value ?? {}).length > 0;
  return { ...content, metadata: Object.fromEntries(Object.entries(kept).filter(isSet)) };
}

interface Difference<Value> {
  name: string;
  action: UserChange['action'];
  before: Value | undefined;
  after: Value | undefined;
}

function listDifferences<Value>(
  old: Readonly<Record<string, Value>>,
  current: Readonly<Record<string, Value>>,
): Difference<Value>[] {
  return Object.keys({ ...old, ...current })
    .sort()
    .flatMap((name) => {
      const before = getOwn(old, name);
      const after = getOwn(current, name);
      const action = before === undefined ? 'created' : after === undefined ? 'deleted' : 'changed';
      return deepEqual(before, after) ? [] : [{ name, action, before, after }];
    });
}

const readObjects = ({ etcd }: ClusterState): Record<string, Json> =>
  Object.fromEntries(
    Object.values(etcd.keys)
      .filter(({ key }) => !componentKey.test(key))
      .map(({ key, value }) => [key, withoutGeneratedFields(value)]),
  );

const hasController = (object: Json): boolean =>
  object?.metadata?.ownerReferences?.some(({ controller }: Json) => controller) ?? false;

const nameObject = (key: string, { kind, metadata }: Json): string =>
  metadata ? `${kind} ${[metadata.namespace, metadata.name].filter(Boolean).join('/')}` : key;

function listChangedObjects(first: ClusterState, last: ClusterState, mask: SecretMask): UserChange[] {
  return listDifferences(readObjects(first), readObjects(last))
    .filter(({ action, before, after }) =>
      action === 'changed' ? !isScaled(before, after) : !hasController(after ?? before),
    )
    .map(({ name, action, before, after }) => ({
      name: mask.maskText(nameObject(name, after ?? before)),
      action,
      text: isObject(after) ? toYaml(mask.maskObject(after)) : undefined,
    }));
}

/** A rollout changes the number of replicas of the old ReplicaSet. */
function isScaled(before: Json, after: Json): boolean {
  return hasController(after) && before.spec?.replicas !== after.spec?.replicas;
}

/** The files that differ from the base image, by `HOST:PATH`. */
const readHostFiles = (state: ClusterState) =>
  Object.fromEntries(
    allMachines(state).flatMap(({ name, files }) =>
      Object.entries(files)
        .filter(([path, { directory }]) => !directory && !componentPath.test(path))
        .map(([path, { text, link, mode, owner }]) => [
          `${name}:${path}`,
          { text: link ? `-> ${link}` : text, mode, owner },
        ]),
    ),
  );

const listRemovedBaseFiles = (state: ClusterState): string[] =>
  allMachines(state).flatMap(({ name, gone = [] }) => gone.map((path) => `${name}:${path}`));

function listChangedHostFiles(first: ClusterState, last: ClusterState): UserChange[] {
  const before = readHostFiles(first);
  const after = readHostFiles(last);
  const known = new Set([...listRemovedBaseFiles(first), ...Object.keys({ ...before, ...after })]);
  return [
    ...listDifferences(before, after).map(
      ({ name, action, after: file }): UserChange => ({
        name,
        action: action === 'deleted' ? action : 'written',
        text: file?.text,
      }),
    ),
    ...listRemovedBaseFiles(last)
      .filter((name) => !known.has(name))
      .map((name): UserChange => ({ name, action: 'deleted', text: undefined })),
  ];
}

function listSecrets(state: ClusterState | undefined): Json[] {
  if (!state) return [];
  const stored = Object.values(state.etcd.keys).filter(({ key }) => key.startsWith('/registry/secrets/'));
  return stored.flatMap(({ key, value }) => (isObject(value) ? [value] : decryptSecret(state, key)));
}

/** Returns nothing if the API server has no key for it. */
function decryptSecret(state: ClusterState, key: string): Json[] {
  const [namespace, name = ''] = key.split('/').slice(-2);
  const { storage } = new Cluster(state, false).server;
  try {
    return builtInResources.flatMap(
      (info) => (info.resource === 'secrets' && storage.get(info, namespace, name)) || [],
    );
  } catch (error) {
    if (error instanceof ApiError) return [];
    throw error;
  }
}

/** Knows the Secrets of every recorded state, including those that the user has since changed or deleted. */
export function createSecretMask(attempt: RecordedAttempt): SecretMask {
  const distinct = new Map(attempt.checkpoints.map((checkpoint) => [checkpoint.cluster, checkpoint]));
  return new SecretMask([...distinct.values()].flatMap((checkpoint) => listSecrets(attempt.loadState(checkpoint))));
}

/** Compares the start with the checkpoint at `index`. Returns undefined if either state was not saved. */
export function listUserChanges(attempt: RecordedAttempt, index: number, mask: SecretMask): UserChanges | undefined {
  const start = attempt.checkpoints[0];
  const end = attempt.checkpoints[index];
  const first = start && attempt.loadState(start);
  const last = end && attempt.loadState(end);
  if (!start || !end || !first || !last) return undefined;

  const texts = attempt.loadFiles(end);
  const workFiles = listDifferences(start.files, end.files).map(({ name, action }) => ({
    name,
    action,
    text: getOwn(texts, name),
  }));
  return {
    objects: listChangedObjects(first, last, mask),
    files: [...workFiles, ...listChangedHostFiles(first, last)].map(({ text, ...file }) => ({
      ...file,
      text: text === undefined || privateContent.test(text) ? undefined : mask.maskText(text),
    })),
  };
}

export const createMaskOfStates = (states: readonly (ClusterState | undefined)[]): SecretMask =>
  new SecretMask(states.flatMap(listSecrets));
