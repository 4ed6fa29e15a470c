// The kubelet's sync loop: its Node, its static Pods, and the Pods scheduled to it.

import { splitKey } from '#kubernetes/apimachinery/object.ts';
import { ApiError, ignoreNotFound } from '#kubernetes/apimachinery/status.ts';
import { isPodTerminal } from '#kubernetes/apis/core/pod/phase.ts';
import type { Pod } from '#kubernetes/apis/types.ts';
import type { ComponentContext } from '#kubernetes/client/index.ts';
import { deepEqual } from '#lib/json.ts';
import { earliest, type Instant, type RequeueAt } from '#lib/sim/index.ts';
import { type HostPod, type HostState, nodeNameOf, removePodLogs } from '#linux/host/index.ts';
import { getActiveCniConfigPath, isCriAvailable } from '../runtime/index.ts';
import { markAdmitted, readmitPod, rejectIfInadmissible } from './admission.ts';
import type { PodAdmitAttributes } from './admissionTypes.ts';
import { logApiFailure } from './apiFailure.ts';
import { ensureClientCertificate } from './clientCertificate.ts';
import { driversOn } from './csiDrivers.ts';
import { logFailedAttempt } from './journal.ts';
import { faultsKey, hostKey } from './key.ts';
import { isStandalone } from './kubeconfig.ts';
import { syncNode } from './node.ts';
import { syncPodOffline } from './offline.ts';
import { logRuntimeFaults, logWaitingContainers } from './ongoingFaults.ts';
import { createPodSyncContext, type KubeletContext, type PodSyncContext, tryApiRequest } from './podSyncContext.ts';
import { advancePod, isPodFinished } from './podWorker.ts';
import { syncNodePressure } from './pressure.ts';
import { resumeProbes } from './probes.ts';
import { ensureServingCertificate } from './servingCertificate.ts';
import {
  ensureMirrorPod,
  findStaticPod,
  isMirror,
  logInvalidManifests,
  type StaticPod,
  staticPodsOf,
} from './staticPods.ts';
import { generatePodStatus } from './status.ts';
import { allContainersExited, startPodTermination } from './termination.ts';

/** How often the kubelet retries while the API server or the runtime is unavailable, in milliseconds. */
const retryIntervalMs = 10_000;

/** Without a runtime, the kubelet cannot manage its Pods. Running containers keep running. */
const hasRuntime = (host: HostState): boolean => host.runtime === 'hollow' || isCriAvailable(host);

/** Syncs the host itself, or the Pod with that key. */
export function syncKubeletKey(host: HostState, key: string, context: KubeletContext): RequeueAt {
  if (key === hostKey) return syncHost(host, context);
  if (key === faultsKey) return logWaitingContainers(host, context.now);
  if (!hasRuntime(host)) return context.now + retryIntervalMs;

  const { cni, images } = host;
  const count = images.length;
  const requeueAt = syncPod(host, key, context);
  if (host.runtime !== 'hollow') getActiveCniConfigPath(host, context.now);

  const drivers = driversOn(host, context.now).map(({ name }) => name);
  // A new image or a network set up by a Pod changes the Node status, and a new CSI driver changes the CSINode.
  if (host.images.length !== count || host.cni !== cni || !deepEqual(drivers, host.csiDrivers ?? []))
    tryApiRequest(() => syncNode(host, context));
  return requeueAt;
}

/** Resumes the probes of a static Pod after one of its dependencies has changed. */
export function resumeStaticPodProbes(host: HostState, record: HostPod, now: Instant): void {
  const spec = staticPodsOf(host).find(({ pod }) => pod.metadata.uid === record.uid)?.pod.spec;
  if (spec) resumeProbes({ spec, record, now });
}

function syncHost(host: HostState, context: KubeletContext): RequeueAt {
  const pods = hasRuntime(host) ? staticPodsOf(host) : [];
  const runtimeCheck = logRuntimeFaults(host, context.now);
  const relist = logInvalidManifests(host, context.now);
  const gone = Object.values(host.pods).filter(
    (record) =>
      hasRuntime(host) && record.manifest && !pods.some((pod) => pod.key === `${record.namespace}/${record.name}`),
  );
  const requeueTimes = [
    ...pods.map((pod) => pod.key),
    ...gone.map((record) => `${record.namespace}/${record.name}`),
  ].map((key) => syncPodOrRetry(host, key, context));
  requeueTimes.push(relist, runtimeCheck, syncNodePressure(host, context));
  if (isStandalone(host)) return earliest(requeueTimes);

  const nodeSyncResult = host.apiError
    ? 'away'
    : tryApiRequest(() => ensureClientCertificate(host, context) && syncNode(host, context));
  if (typeof nodeSyncResult === 'number') requeueTimes.push(nodeSyncResult);
  if (nodeSyncResult === 'away') {
    logApiFailure(host, context.now);
    logWaitingContainers(host, context.now);
    requeueTimes.push(context.now + retryIntervalMs);
  } else if (nodeSyncResult !== false) tryApiRequest(() => ensureServingCertificate(host, context));

  return earliest(requeueTimes);
}

/** An API error for one static Pod must not keep the kubelet from the other Pods or from its Node. */
function syncPodOrRetry(host: HostState, key: string, context: KubeletContext): RequeueAt {
  try {
    return syncPod(host, key, context);
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    logFailedAttempt(host, context.now, 'I', 'status_manager.go:1064', 'Failed to update status for pod', {
      pod: key,
      err: error.message,
    });
    return context.now + retryIntervalMs;
  }
}

function ensurePodRecord(host: HostState, pod: Pod, now: Instant, manifest?: string): HostPod {
  const uid = pod.metadata.uid;
  const known = host.pods[uid];
  if (known) return known;
  const record: HostPod = {
    uid,
    namespace: pod.metadata.namespace ?? 'default',
    name: pod.metadata.name,
    seenAt: now,
    containers: {},
    since: {},
    ...(manifest ? { manifest } : {}),
  };
  host.pods[uid] = record;
  markAdmitted(host, record);
  return record;
}

/** An API server that cannot read its storage counts as unreachable, so that editing its manifest can still fix it. */
function findApiPod(namespace: string | undefined, name: string, { client }: KubeletContext): Pod | undefined | 'away' {
  try {
    return tryApiRequest(() => client.find('pods', name, namespace));
  } catch (error) {
    if (error instanceof ApiError && error.status.code === 500) return 'away';
    throw error;
  }
}

/** A static Pod whose manifest was removed finishes terminating, even if the same manifest has returned. */
const isLeaving = ({ manifest, stopping, failed }: HostPod): boolean => Boolean(manifest && stopping && !failed);

function syncPod(host: HostState, key: string, context: KubeletContext): RequeueAt {
  const { namespace, name } = splitKey(key);
  const manifest = findStaticPod(host, key);
  const found = isStandalone(host) ? undefined : findApiPod(namespace, name, context);
  const pod = found === 'away' ? undefined : found;
  const wanted =
    manifest?.pod.metadata.uid ??
    (pod && !isMirror(pod) && pod.spec.nodeName === nodeNameOf(host) ? pod.metadata.uid : undefined);
  const hasKey = (record: HostPod): boolean => record.name === name && record.namespace === namespace;
  const isObsolete = (record: HostPod): boolean => record.uid !== wanted || isLeaving(record);
  const requeueTimes = Object.values(host.pods)
    .filter((record) => hasKey(record) && isObsolete(record) && (record.manifest || found !== 'away'))
    .map((record) => cleanUpOrphanedPod(host, record, context));
  if (manifest) {
    // The previous Pod with the same name must terminate first.
    if (requeueTimes.some((requeueAt) => requeueAt !== undefined)) return earliest(requeueTimes);
    return earliest([...requeueTimes, syncStatic(host, manifest, context)]);
  }

  if (!wanted || !pod) {
    const known = found === 'away' ? Object.values(host.pods).filter(hasKey) : [];
    requeueTimes.push(...known.map((record) => syncPodOffline(host, record, context)));
    // A kubelet that reconnects syncs all of its Pods. After other errors, it has to retry.
    if (known.length > 0 && !host.apiError) requeueTimes.push(context.now + retryIntervalMs);
    if (pod && isMirror(pod) && pod.spec.nodeName === nodeNameOf(host))
      context.client.delete('pods', name, namespace, { gracePeriodSeconds: 0 });
    return earliest(requeueTimes);
  }

  return earliest([...requeueTimes, syncApiPod(host, pod, context)]);
}

/** Stops the containers of a Pod that is no longer wanted, then removes its record. */
function cleanUpOrphanedPod(host: HostState, record: HostPod, context: KubeletContext): RequeueAt {
  const containers = Object.keys(record.containers).map((name) => ({ name }));
  const pod: Pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: record.name, namespace: record.namespace, uid: record.uid },
    spec: { containers },
  };
  const sync = createPodSyncContext(host, pod, record, context);
  if (!record.stopping) startPodTermination(sync, record.manifest ? 30 : 0);
  if (allContainersExited(sync)) {
    removePodRecord(sync);
    return undefined;
  }
  return earliest(
    Object.values(record.containers).map((slot) =>
      slot.run?.exit && slot.run.exit.at > context.now ? slot.run.exit.at : undefined,
    ),
  );
}

function removePodRecord({ host, runtime, record }: PodSyncContext): void {
  runtime.removePodSandbox(record);
  removePodLogs(host, record);
}

/** Returns undefined if the Pod is or was already admitted; otherwise when to requeue it. */
function checkAdmission(
  candidate: PodAdmitAttributes,
  shown: () => Pod | undefined,
): { requeueAt: RequeueAt } | undefined {
  const { host, pod, context } = candidate;
  const known = host.pods[pod.metadata.uid];
  if (known && readmitPod(candidate, known)) return undefined;
  const requeueAt = known && cleanUpOrphanedPod(host, known, context);
  return host.pods[pod.metadata.uid] ? { requeueAt } : rejectIfInadmissible(candidate, shown());
}

function syncStatic(host: HostState, manifest: StaticPod, context: KubeletContext): RequeueAt {
  const rejection = checkAdmission({ host, pod: manifest.pod, isStatic: true, context }, () =>
    ensureMirrorPod(host, manifest, context),
  );
  if (rejection) return rejection.requeueAt;

  const record = ensurePodRecord(host, manifest.pod, context.now, manifest.path);
  const sync = createPodSyncContext(host, manifest.pod, record, context);
  advancePod(sync);

  const mirror = ensureMirrorPod(host, manifest, context);
  if (mirror) writeStatus({ ...sync, pod: mirror }, context);
  return earliest([...sync.requeueTimes, mirror || isStandalone(host) ? undefined : context.now + retryIntervalMs]);
}

function syncApiPod(host: HostState, pod: Pod, context: KubeletContext): RequeueAt {
  const known = host.pods[pod.metadata.uid];
  const done = isPodTerminal(pod);
  if (done && !known) {
    if (pod.metadata.deletionTimestamp) deletePodObject(pod, context);
    return undefined;
  }

  const rejection =
    done || pod.metadata.deletionTimestamp
      ? undefined
      : checkAdmission({ host, pod, isStatic: false, context }, () => pod);
  if (rejection) return rejection.requeueAt;

  const record = ensurePodRecord(host, pod, context.now);
  const sync = createPodSyncContext(host, pod, record, context);
  advancePod(sync);

  const current = writeStatus(sync, context);
  if (pod.metadata.deletionTimestamp && allContainersExited(sync)) {
    removePodRecord(sync);
    if (current) deletePodObject(current, context);
    return undefined;
  }

  if (isPodFinished(sync) && allContainersExited(sync)) sync.runtime.stopPodSandbox(record);
  return earliest(sync.requeueTimes);
}

function writeStatus(sync: PodSyncContext, { client }: ComponentContext): Pod | undefined {
  const status = generatePodStatus(sync);
  if (deepEqual(status, sync.pod.status)) return sync.pod;
  return ignoreNotFound(() => client.replace('pods', { ...sync.pod, status }, 'status'));
}

function deletePodObject(pod: Pod, { client }: ComponentContext): void {
  const { name, namespace, uid } = pod.metadata;
  ignoreNotFound(() =>
    client.delete('pods', name, namespace, { gracePeriodSeconds: 0, ...(uid ? { preconditions: { uid } } : {}) }),
  );
}
