// The csi-provisioner sync loop: has the driver create a volume for each pending PersistentVolumeClaim, and deletes
// released volumes.
import { formatKlogHeader } from '#lib/go/klog.ts';
import { earliest, type Instant, type RequeueAt, seededUuid } from '#lib/sim/index.ts';
import { parseQuantity } from '../../../apimachinery/quantity.ts';
import {
  claimReference,
  classOf,
  provisionedByAnnotation,
  provisionerAnnotation,
  selectedNodeAnnotation,
} from '../../../apis/core/persistentvolumeclaim/binding.ts';
import type { NewObject, PersistentVolume, PersistentVolumeClaim, StorageClass } from '../../../apis/types.ts';
import {
  type ComponentContext,
  type ComponentInstance,
  isBackoffCanceled,
  recordEvent,
} from '../../../client/index.ts';
import type { InformerCache } from '../addonController.ts';
import { type CsiHostPathDriver, checkDriverCapacity, findDriverInPod, topologyKey } from './driver.ts';

const finalizer = 'external-provisioner.volume.kubernetes.io/finalizer';
/**
 * The interval between attempts to connect to the driver. Failed provisioning is retried separately, with exponential
 * backoff from one second.
 */
const connectRetryMs = 10_000;
const initialBackoffMs = 1_000;
const maxBackoffMs = 300_000;

const backoffAfter = (failures: number): number => Math.min(initialBackoffMs * 2 ** (failures - 1), maxBackoffMs);

interface ProvisionerState {
  /** When "Still connecting" was last logged. */
  waited?: Instant;
  /** Backoff state of the claims that failed to provision, keyed by UID. */
  failures?: Record<string, { times: number; at: Instant }>;
}

const stateOf = ({ memory }: ComponentInstance): ProvisionerState => (memory ?? {}) as ProvisionerState;

interface ProvisionerContext {
  instance: ComponentInstance;
  driver: CsiHostPathDriver;
  cache: InformerCache;
  context: ComponentContext;
}

export function sync(instance: ComponentInstance, cache: InformerCache, context: ComponentContext): RequeueAt {
  const driver = findDriverInPod(instance, context);
  if (!driver) {
    const { waited = 0 } = stateOf(instance);
    if (context.now < waited + connectRetryMs) return waited + connectRetryMs;
    instance.memory = { ...stateOf(instance), waited: context.now } satisfies ProvisionerState;
    instance.log(
      `${formatKlogHeader('W', context.now, 1, 'connection.go:234')} "Still connecting" address="unix://${instance.flags.text('csi-address') ?? '/run/csi/socket'}"`,
    );
    return context.now + connectRetryMs;
  }
  const provisioner = { instance, driver, cache, context };
  for (const volume of cache('persistentvolumes')) reclaim(volume, provisioner);
  return earliest(
    cache('persistentvolumeclaims').map((claim) =>
      shouldProvision(claim, provisioner) ? provision(claim, provisioner) : undefined,
    ),
  );
}

/**
 * With --node-deployment, the provisioner runs in each Pod of a DaemonSet and provisions volumes only for that Pod's
 * node.
 */
const isNodeDeployment = ({ flags }: ComponentInstance): boolean => flags.isOn('node-deployment', false);

const classFor = (claim: PersistentVolumeClaim, cache: InformerCache): StorageClass | undefined =>
  cache('storageclasses.storage.k8s.io').find(({ metadata }) => metadata.name === classOf(claim));

function shouldProvision(claim: PersistentVolumeClaim, { instance, driver, cache }: ProvisionerContext): boolean {
  const { annotations = {}, deletionTimestamp, uid } = claim.metadata;
  if (
    claim.spec.volumeName ||
    deletionTimestamp ||
    annotations[provisionerAnnotation] !== driver.name ||
    classFor(claim, cache)?.provisioner !== driver.name
  )
    return false;
  if (cache('persistentvolumes').some(({ metadata }) => metadata.name === `pvc-${uid}`)) return false;
  return !isNodeDeployment(instance) || (annotations[selectedNodeAnnotation] ?? driver.node) === driver.node;
}

function provision(claim: PersistentVolumeClaim, provisioner: ProvisionerContext): RequeueAt {
  const { instance, driver, cache, context } = provisioner;
  const { client } = instance;
  const { uid = '', namespace, name } = claim.metadata;
  const { failures = {} } = stateOf(instance);
  const failure = failures[uid];
  const isWaiting = failure && failure.at > context.now;
  if (isWaiting && !isBackoffCanceled(failure.at - backoffAfter(failure.times), context.retriedAt)) return failure.at;

  const storageClass = classFor(claim, cache)!;
  const recordClaimEvent = (type: 'Normal' | 'Warning', reason: string, message: string): void => {
    const object = `object="${namespace}/${name}" fieldPath="" kind="PersistentVolumeClaim" apiVersion="v1"`;
    instance.log(
      `${formatKlogHeader('I', context.now, 1, 'event.go:389')} "Event occurred" ${object} type="${type}" reason="${reason}" message=${JSON.stringify(message)}`,
    );
    const identity = seededUuid(uid, instance.pod.metadata.uid ?? '', instance.since);
    recordEvent({ ...context, client }, `${driver.name}_${instance.pod.metadata.name}_${identity}`, {
      involvedObject: claim,
      type,
      reason,
      message,
    });
  };
  recordClaimEvent(
    'Normal',
    'Provisioning',
    `External provisioner is provisioning volume for claim "${namespace}/${name}"`,
  );

  const size = parseQuantity(claim.spec.resources!.requests!.storage!).value();
  const own = cache('persistentvolumes').filter((volume) => isProvisionedHere(volume, provisioner));
  const cause = checkDriverCapacity(driver, size, storageClass.parameters?.kind, own);
  if (cause) {
    recordClaimEvent(
      'Warning',
      'ProvisioningFailed',
      `failed to provision volume with StorageClass "${storageClass.metadata.name}": ${cause}`,
    );
    const times = (failure?.times ?? 0) + 1;
    const at = context.now + backoffAfter(times);
    instance.memory = {
      ...stateOf(instance),
      failures: { ...failures, [uid]: { times, at } },
    } satisfies ProvisionerState;
    return at;
  }

  // The first provisioner to annotate the claim with its node takes ownership of it.
  if (isNodeDeployment(instance) && !claim.metadata.annotations?.[selectedNodeAnnotation])
    client.update('persistentvolumeclaims', claim, (draft) => {
      draft.metadata.annotations = { ...draft.metadata.annotations, [selectedNodeAnnotation]: driver.node };
    });

  const volume = buildPersistentVolume(claim, storageClass, provisioner);
  client.create('persistentvolumes', volume);
  recordClaimEvent('Normal', 'ProvisioningSucceeded', `Successfully provisioned volume ${volume.metadata.name}`);
  return undefined;
}

function buildPersistentVolume(
  claim: PersistentVolumeClaim,
  storageClass: StorageClass,
  { driver, instance }: ProvisionerContext,
): NewObject<PersistentVolume> {
  const { uid } = claim.metadata;
  const secret = 'volume.kubernetes.io/provisioner-deletion-secret';
  const identity = `${instance.since}-${(instance.since % 9_000) + 1_000}-${driver.name}${isNodeDeployment(instance) ? `-${driver.node}` : ''}`;
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: {
      name: `pvc-${uid}`,
      annotations: { [provisionedByAnnotation]: driver.name, [`${secret}-name`]: '', [`${secret}-namespace`]: '' },
      finalizers: [finalizer],
    },
    spec: {
      accessModes: claim.spec.accessModes,
      capacity: { storage: claim.spec.resources!.requests!.storage! },
      claimRef: claimReference(claim),
      csi: {
        driver: driver.name,
        volumeAttributes: { ...storageClass.parameters, 'storage.kubernetes.io/csiProvisionerIdentity': identity },
        volumeHandle: seededUuid(uid, 'volume'),
      },
      ...(storageClass.mountOptions ? { mountOptions: storageClass.mountOptions } : {}),
      nodeAffinity: {
        required: {
          nodeSelectorTerms: [{ matchExpressions: [{ key: topologyKey, operator: 'In', values: [driver.node] }] }],
        },
      },
      persistentVolumeReclaimPolicy: storageClass.reclaimPolicy ?? 'Delete',
      storageClassName: storageClass.metadata.name,
      volumeMode: claim.spec.volumeMode ?? 'Filesystem',
    },
  };
}

/** Whether this driver provisioned the volume on this node. */
const isProvisionedHere = ({ metadata, spec }: PersistentVolume, { driver }: ProvisionerContext): boolean =>
  metadata.annotations?.[provisionedByAnnotation] === driver.name &&
  JSON.stringify(spec.nodeAffinity ?? {}).includes(JSON.stringify([driver.node]));

function reclaim(volume: PersistentVolume, provisioner: ProvisionerContext): void {
  const { client } = provisioner.instance;
  const { metadata, spec, status } = volume;
  if (!isProvisionedHere(volume, provisioner)) return;
  const isUnwanted = status?.phase === 'Released' && spec.persistentVolumeReclaimPolicy === 'Delete';
  if (isUnwanted && !metadata.deletionTimestamp) client.delete('persistentvolumes', metadata.name);
  if ((isUnwanted || metadata.deletionTimestamp) && metadata.finalizers?.includes(finalizer)) {
    const current = client.find('persistentvolumes', metadata.name);
    const finalizers = current?.metadata.finalizers?.filter((each) => each !== finalizer);
    if (finalizers)
      client.patch('persistentvolumes', metadata.name, undefined, { metadata: { finalizers } }, { type: 'merge' });
  }
}
