// Static Pods, which run from manifests on the host whether or not the API server is reachable, and their mirror Pods.

import { ApiError } from '#kubernetes/apimachinery/status.ts';
import type { Pod } from '#kubernetes/apis/types.ts';
import type { ComponentContext } from '#kubernetes/client/index.ts';
import { deepCopy } from '#lib/json.ts';
import type { Instant, RequeueAt } from '#lib/sim/index.ts';
import {
  exists,
  fileAt,
  followLinks,
  type HostPod,
  type HostState,
  isDirectory,
  listDirectory,
  nodeNameOf,
  readFile,
} from '#linux/host/index.ts';
import { faultCheckIntervalMs, lastLogged, logFailedAttempt, logKubeletMessage, logOngoingFault } from './journal.ts';
import { configHashAnnotation, loadManifest } from './manifest.ts';
import { tryApiRequest } from './podSyncContext.ts';
import { getKubeletSetting } from './settings.ts';

const mirrorAnnotation = 'kubernetes.io/config.mirror';
/** The default of `fileCheckFrequency`. */
const relistPeriod = 20_000;

export interface StaticPod {
  key: string;
  path: string;
  pod: Pod;
}

/** The static Pod directory that the kubelet watches, or undefined if none is configured. */
export const manifestDirectory = (host: HostState): string | undefined =>
  (getKubeletSetting(host, 'pod-manifest-path', 'staticPodPath') || undefined)?.replace(/\/$/, '');

/** Whether `staticPodPath` names something that exists, directly or through symbolic links. */
export function manifestSourceExists(host: HostState, path: string): boolean {
  const target = followLinks(host, path);
  return target !== undefined && exists(host, target);
}

/**
 * Every entry of the directory that is not hidden, whatever its extension, sorted by name. `staticPodPath` may also
 * name a single file.
 */
function manifestPaths(host: HostState): string[] {
  const named = manifestDirectory(host);
  const from = named && followLinks(host, named);
  if (from === undefined) return [];
  const names = listDirectory(host, from);
  if (!names) return readFile(host, from) === undefined ? [] : [from];
  return names
    .filter((name) => !name.startsWith('.'))
    .sort()
    .map((name) => `${from}/${name}`);
}

/**
 * The Pods of the valid manifests. If several files define the same Pod, the last one wins, so a backup copy overrides
 * its original.
 */
export function staticPodsOf(host: HostState): StaticPod[] {
  const pods = new Map<string, StaticPod>();
  for (const path of manifestPaths(host)) {
    const pod = loadManifest(host, path)?.pod;
    const key = `${pod?.metadata.namespace}/${pod?.metadata.name}`;
    if (pod) pods.set(key, { key, path, pod });
  }
  return [...pods.values()];
}

/** The name of a static Pod ends with that of its node, so most keys need no look at the manifests. */
export const findStaticPod = (host: HostState, key: string): StaticPod | undefined =>
  key.endsWith(`-${nodeNameOf(host)}`) ? staticPodsOf(host).find((pod) => pod.key === key) : undefined;

/**
 * Logs each invalid manifest when it is written, and again at every relist. Returns when to check again if there is
 * something to log.
 */
export function logInvalidManifests(host: HostState, now: Instant): RequeueAt {
  let next: RequeueAt;
  const logAtRelist = (source: string, message: string, values: Record<string, string>): void => {
    logOngoingFault(host, now, relistPeriod, 'E', source, message, values);
    next = now + faultCheckIntervalMs;
  };
  const directory = host.runtime === 'hollow' ? undefined : manifestDirectory(host);
  const paths = manifestPaths(host);
  if (directory !== undefined && paths.length === 0 && !manifestSourceExists(host, directory))
    logAtRelist('file.go:111', 'Unable to read config path', { err: 'path does not exist, ignoring', path: directory });
  for (const path of paths) {
    const manifest = loadManifest(host, path);
    if (!manifest && isDirectory(host, path))
      logAtRelist('file.go:182', 'Provided manifest path is a directory, not recursing into manifest path', { path });
    if (manifest?.error === undefined) continue;
    const entry = ['file.go:187', 'Could not process manifest file', { err: manifest.error, path }] as const;
    const last = lastLogged(host, ['E', ...entry]);
    const writtenAt = fileAt(host, path)?.at ?? 0;
    if (writtenAt >= (host.units.kubelet?.since ?? 0) && (last === undefined || writtenAt > last)) {
      logKubeletMessage(host, now, 'E', 'file.go:108', 'Unable to process watch event', {
        err: `can't process config file ${JSON.stringify(path)}: ${manifest.error}`,
      });
      logKubeletMessage(host, now, 'E', ...entry);
    }
    logAtRelist(...entry);
  }
  return next;
}

export const isMirror = (pod: Pod): boolean => pod.metadata.annotations?.[mirrorAnnotation] !== undefined;

/** The host's record of a Pod from the API. A static Pod has another UID than its mirror Pod, which names it. */
export const findPodRecord = (host: HostState, { metadata }: Pod): HostPod | undefined =>
  host.pods[metadata.annotations?.[mirrorAnnotation] ?? metadata.uid];

/**
 * Returns the mirror Pod, or undefined if the API server is unreachable or rejects it. The static Pod runs either way.
 */
export function ensureMirrorPod(host: HostState, { key, pod }: StaticPod, context: ComponentContext): Pod | undefined {
  try {
    return ensureMirror(host, pod, context);
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    logFailedAttempt(host, context.now, 'E', 'kubelet.go:3516', 'Failed creating a mirror pod', {
      err: error.message,
      pod: key,
    });
    return undefined;
  }
}

/** Creates the mirror Pod if it is missing, and replaces it if the manifest has changed. */
function ensureMirror(host: HostState, pod: Pod, { client, now }: ComponentContext): Pod | undefined {
  const hash = pod.metadata.annotations?.[configHashAnnotation] as string;
  const { name, namespace } = pod.metadata;
  const known = tryApiRequest(() => client.find('pods', name, namespace));
  if (known === 'away') return undefined;
  if (known && known.metadata.annotations?.[mirrorAnnotation] === hash && !known.metadata.deletionTimestamp)
    return known;

  if (known) client.delete('pods', name, namespace, { gracePeriodSeconds: 0 });
  const node = client.find('nodes', nodeNameOf(host));
  if (!node) return undefined;

  const { uid: _, ...metadata } = deepCopy(pod.metadata);
  metadata.annotations = {
    ...metadata.annotations,
    [mirrorAnnotation]: hash,
    'kubernetes.io/config.seen': `${new Date(now).toISOString().slice(0, 23)}000000Z`,
  };

  metadata.ownerReferences = [
    { apiVersion: 'v1', kind: 'Node', name: nodeNameOf(host), uid: node.metadata.uid, controller: true },
  ];

  return client.create('pods', { ...deepCopy(pod), metadata });
}
