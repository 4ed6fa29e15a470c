// Matches a Pod's PersistentVolumeClaims (PVCs) to nodes. A bound volume may be restricted to certain nodes, and a
// WaitForFirstConsumer PVC is bound for the node that is chosen.
import { deepCopy } from '#lib/json.ts';
import { checkEphemeralClaimOwner, claimNameOf } from '../../apis/core/pod/claims.ts';
import { matchesLabelSelector, matchesNodeSelector, matchesNodeTerm } from '../../apis/support/selectors.ts';
import type {
  NodeSelectorTerm,
  ObjectReference,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  TopologySelectorTerm,
  Volume,
} from '../../apis/types.ts';
import type { Client } from '../../client/index.ts';
import { quantityToNumber } from '../amounts.ts';
import type { FilterRejection, NodeInfo, SchedulerLister, SchedulerPlugin } from '../framework.ts';

const boundBy = 'pv.kubernetes.io/bound-by-controller';
const completed = 'pv.kubernetes.io/bind-completed';
const selectedNode = 'volume.kubernetes.io/selected-node';
const noProvisioner = 'kubernetes.io/no-provisioner';

interface PodClaims {
  reject?: FilterRejection;
  bound: PersistentVolumeClaim[];
  /** Unbound PVCs with the WaitForFirstConsumer binding mode. */
  waiting: PersistentVolumeClaim[];
}

const isBound = (claim: PersistentVolumeClaim): boolean =>
  Boolean(claim.spec.volumeName && claim.metadata.annotations?.[completed]);
const classOf = (claim: PersistentVolumeClaim): string => claim.spec.storageClassName ?? '';

const volumesWithClaims = (pod: Pod): Volume[] =>
  (pod.spec.volumes ?? []).filter((volume) => claimNameOf(pod, volume) !== undefined);

function claimsOf(pod: Pod, lister: SchedulerLister): PodClaims {
  const claims: PodClaims = { bound: [], waiting: [] };
  for (const volume of volumesWithClaims(pod)) {
    const name = claimNameOf(pod, volume) as string;
    const claim = lister.find('persistentvolumeclaims', name, pod.metadata.namespace);
    const no = (reason: string): PodClaims => ({ ...claims, reject: { reasons: [reason], final: true } });
    if (!claim)
      return no(
        `${volume.ephemeral ? 'waiting for ephemeral volume controller to create the ' : ''}persistentvolumeclaim "${name}"${volume.ephemeral ? '' : ' not found'}`,
      );
    const foreign = checkEphemeralClaimOwner(pod, volume, claim);
    if (foreign) return no(foreign);
    if (claim.status?.phase === 'Lost')
      return no(`persistentvolumeclaim "${name}" bound to non-existent persistentvolume "${claim.spec.volumeName}"`);
    if (claim.metadata.deletionTimestamp) return no(`persistentvolumeclaim "${name}" is being deleted`);
    if (isBound(claim)) claims.bound.push(claim);
    else if (waitsForFirstConsumer(claim, lister)) claims.waiting.push(claim);
    else return no('pod has unbound immediate PersistentVolumeClaims');
  }
  return claims;
}

const waitsForFirstConsumer = (claim: PersistentVolumeClaim, lister: SchedulerLister): boolean =>
  !claim.spec.volumeName &&
  lister.find('storageclasses.storage.k8s.io', classOf(claim))?.volumeBindingMode === 'WaitForFirstConsumer';

/** Returns the smallest PersistentVolume that the PVC could bind to on this node. */
function findMatchingVolume(
  claim: PersistentVolumeClaim,
  info: NodeInfo,
  lister: SchedulerLister,
  used: ReadonlySet<string>,
): PersistentVolume | undefined {
  const size = (object: string | undefined): number => quantityToNumber(object ?? '0');
  const requested = size(claim.spec.resources?.requests?.storage);
  const refersToClaim = (ref: ObjectReference): boolean =>
    ref.name === claim.metadata.name &&
    ref.namespace === claim.metadata.namespace &&
    (!ref.uid || ref.uid === claim.metadata.uid);
  const fits = lister.list('persistentvolumes').filter((volume) => {
    const spec = volume.spec;
    if (used.has(volume.metadata.name) || volume.metadata.deletionTimestamp) return false;
    if (spec.claimRef ? !refersToClaim(spec.claimRef) : (volume.status?.phase ?? 'Available') !== 'Available')
      return false;
    if (
      (spec.storageClassName ?? '') !== classOf(claim) ||
      (spec.volumeMode ?? 'Filesystem') !== (claim.spec.volumeMode ?? 'Filesystem')
    )
      return false;
    if (!(claim.spec.accessModes ?? []).every((mode) => spec.accessModes?.includes(mode))) return false;
    if (claim.spec.selector && !matchesLabelSelector(volume.metadata.labels, claim.spec.selector)) return false;
    return size(spec.capacity?.storage) >= requested && isAccessibleFromNode(volume, info);
  });
  return fits.sort((a, b) => size(a.spec.capacity?.storage) - size(b.spec.capacity?.storage))[0];
}

const isAccessibleFromNode = (volume: PersistentVolume, info: NodeInfo): boolean =>
  !volume.spec.nodeAffinity?.required || matchesNodeSelector(info.labels, info.name, volume.spec.nodeAffinity.required);

function canProvision(claim: PersistentVolumeClaim, info: NodeInfo, lister: SchedulerLister): boolean {
  const storageClass = lister.find('storageclasses.storage.k8s.io', classOf(claim));
  if (!storageClass || storageClass.provisioner === noProvisioner) return false;
  const topologies = storageClass.allowedTopologies ?? [];
  const asTerm = (t: TopologySelectorTerm): NodeSelectorTerm => ({
    matchExpressions: (t.matchLabelExpressions ?? []).map((e) => ({ ...e, operator: 'In' })),
  });
  return !topologies.length || topologies.some((topology) => matchesNodeTerm(info.labels, info.name, asTerm(topology)));
}

/**
 * Maps each waiting PVC to a PersistentVolume on this node, or to undefined if one will be provisioned. Returns
 * undefined if any PVC can get neither.
 */
function planBindings(
  waiting: readonly PersistentVolumeClaim[],
  info: NodeInfo,
  lister: SchedulerLister,
): Map<PersistentVolumeClaim, PersistentVolume | undefined> | undefined {
  const used = new Set<string>();
  const out = new Map<PersistentVolumeClaim, PersistentVolume | undefined>();
  for (const claim of waiting) {
    const volume = claim.metadata.annotations?.[selectedNode]
      ? undefined
      : findMatchingVolume(claim, info, lister, used);
    if (!volume && !canProvision(claim, info, lister)) return undefined;
    if (volume) used.add(volume.metadata.name);
    out.set(claim, volume);
  }
  return out;
}

function rejectionOn(info: NodeInfo, claims: PodClaims, lister: SchedulerLister): FilterRejection | undefined {
  for (const claim of claims.bound) {
    const volume = lister.find('persistentvolumes', claim.spec.volumeName!);
    if (!volume)
      return { reasons: ['node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)'], final: true };
    if (!isAccessibleFromNode(volume, info))
      return { reasons: ["node(s) didn't match PersistentVolume's node affinity"], final: true };
  }
  return planBindings(claims.waiting, info, lister)
    ? undefined
    : { reasons: ["node(s) didn't find available persistent volumes to bind"], final: true };
}

export const volumeBinding: SchedulerPlugin = {
  name: 'VolumeBinding',
  prepare: ({ pod, lister }) => {
    if (!volumesWithClaims(pod).length) return undefined;
    const claims = claimsOf(pod, lister);
    return claims.reject ? { reject: claims.reject } : { filter: (info) => rejectionOn(info, claims, lister) };
  },
};

/** Whether a node has already been selected for the Pod and only the binding of its PVCs is pending. */
export function isVolumeBindingPending(pod: Pod, lister: SchedulerLister): boolean {
  const { waiting, reject } = claimsOf(pod, lister);
  if (reject || !waiting.length) return false;
  const hasReservedVolume = (claim: PersistentVolumeClaim) =>
    lister.list('persistentvolumes').some(({ spec }) => spec.claimRef?.uid === claim.metadata.uid);
  const node = waiting.map((claim) => claim.metadata.annotations?.[selectedNode]).find(Boolean);
  if (node && !lister.find('nodes', node)) return false;
  return waiting.every((claim) => claim.metadata.annotations?.[selectedNode] || hasReservedVolume(claim));
}

/** Starts binding the waiting PVCs for this node. Returns true if all of the Pod's PVCs are already bound. */
export function bindVolumes(pod: Pod, info: NodeInfo, lister: SchedulerLister, client: Client): boolean {
  const { waiting } = claimsOf(pod, lister);
  for (const [claim, volume] of planBindings(waiting, info, lister) ?? []) {
    if (volume) client.replace('persistentvolumes', withClaimRef(volume, claim));
    else if (claim.metadata.annotations?.[selectedNode] !== info.name)
      client.update('persistentvolumeclaims', claim, (draft) => {
        draft.metadata.annotations = { ...draft.metadata.annotations, [selectedNode]: info.name };
      });
  }
  return waiting.length === 0;
}

function withClaimRef(volume: PersistentVolume, claim: PersistentVolumeClaim): PersistentVolume {
  const { name, namespace, uid, resourceVersion } = claim.metadata;
  const copy = deepCopy(volume);
  if (!copy.spec.claimRef) copy.metadata.annotations = { ...copy.metadata.annotations, [boundBy]: 'yes' };
  copy.spec.claimRef = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', name, namespace, uid, resourceVersion };
  return copy;
}
