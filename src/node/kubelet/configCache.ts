// The kubelet's cache of immutable ConfigMaps and Secrets (upstream: util/manager/watch_based_manager.go). It keeps one
// copy per name, and drops it only when no Pod on the node refers to that name, or when the kubelet restarts.
import type { ConfigMap, PodSpec } from '#kubernetes/apis/types.ts';
import type { HostPod, HostState } from '#linux/host/index.ts';
import { allContainers, type PodSyncContext, tryApiRequest } from './podSyncContext.ts';

export interface ConfigReference {
  resource: 'configmaps' | 'secrets';
  name: string;
}

export type ConfigContent = Pick<ConfigMap, 'data' | 'binaryData' | 'immutable'>;

const keyOf = ({ resource, name }: ConfigReference): string => `${resource}/${name}`;

export const listEnvironmentReferences = (spec: PodSpec): ConfigReference[] =>
  allContainers(spec)
    .flatMap(({ env = [], envFrom = [] }) => [
      ...env.map(({ valueFrom }) => ({ configMapRef: valueFrom?.configMapKeyRef, secretRef: valueFrom?.secretKeyRef })),
      ...envFrom,
    ])
    .flatMap(({ configMapRef, secretRef }) => {
      const name = (configMapRef ?? secretRef)?.name;
      return name ? { resource: configMapRef ? 'configmaps' : 'secrets', name } : [];
    });

const listHolders = ({ immutableHolders = [], pods }: HostState): HostPod[] =>
  immutableHolders.flatMap((uid) => pods[uid] ?? []);

function findCachedCopy(host: HostState, record: HostPod, reference: ConfigReference): ConfigContent | undefined {
  if (host.legacyBehaviors?.includes('uncachedImmutableSources')) return undefined;
  const holders = [record, ...listHolders(host)];
  const key = keyOf(reference);
  return holders.find(({ namespace, immutable }) => namespace === record.namespace && immutable?.[key])?.immutable?.[
    key
  ];
}

/** Returns the object as the kubelet sees it, or `away` if it is not cached and the API server is unreachable. */
export function readConfigSource(
  { host, record, context }: PodSyncContext,
  reference: ConfigReference,
): ConfigContent | 'away' | undefined {
  const cached = findCachedCopy(host, record, reference);
  if (cached) return { ...cached, immutable: true };
  return tryApiRequest(() => context.client.find(reference.resource, reference.name, record.namespace));
}

/** Keeps an immutable object in the cache for as long as this Pod runs. */
export function holdImmutableSource(
  host: HostState,
  record: HostPod,
  reference: ConfigReference,
  { data, binaryData }: ConfigContent,
): void {
  record.immutable = {
    [keyOf(reference)]: { ...(data && { data }), ...(binaryData && { binaryData }) },
    ...record.immutable,
  };
  host.immutableHolders = [...new Set([...(host.immutableHolders ?? []), record.uid])].filter(
    (uid) => uid in host.pods,
  );
}

export function holdImmutableSources(sync: PodSyncContext, references: readonly ConfigReference[]): void {
  if (sync.host.runtime === 'hollow') return;
  for (const reference of references) {
    const found = readConfigSource(sync, reference);
    if (found !== 'away' && found?.immutable) holdImmutableSource(sync.host, sync.record, reference, found);
  }
}

/** Call when a Pod has finished. A deleted Pod needs no call. */
export function releaseImmutableSources({ host, record }: PodSyncContext): void {
  host.immutableHolders &&= host.immutableHolders.filter((uid) => uid !== record.uid);
}

export function clearConfigCache(host: HostState): void {
  for (const record of listHolders(host)) delete record.immutable;
  delete host.immutableHolders;
}
