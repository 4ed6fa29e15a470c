// The files of read-only volumes: ConfigMaps, Secrets, the downward API, ServiceAccount tokens and images.

import type {
  ConfigMap,
  DownwardAPIVolumeFile,
  KeyToPath,
  SecretProjection,
  SecretVolumeSource,
  ServiceAccountTokenProjection,
  Volume,
  VolumeProjection,
} from '#kubernetes/apis/types.ts';
import { decodeBase64 } from '#lib/formats/base64.ts';
import { getOwn, type Json } from '#lib/json.ts';
import { imageFiles } from '../containers/index.ts';
import { resolveFieldRef, resolveResourceFieldRef } from './environment.ts';
import { ifReachable, type PodSyncContext } from './podSyncContext.ts';
import { readTrustAnchors } from './trustBundles.ts';

export const isConfigVolume = (volume: Volume): boolean =>
  Boolean(volume.configMap || volume.secret || volume.downwardAPI || volume.projected || volume.image);

/** A volume, or one of the sources of a projected volume. */
export type FileSource = Pick<Volume, 'configMap' | 'downwardAPI' | 'image' | 'projected'> &
  Pick<VolumeProjection, 'clusterTrustBundle' | 'serviceAccountToken'> & {
    secret?: SecretVolumeSource & SecretProjection;
  };

/** A file in a volume, with a function that returns its contents. */
interface ConfigFile {
  path: string;
  text(): string | undefined;
}

function filesOfObject(
  sync: PodSyncContext,
  resource: 'configmaps' | 'secrets',
  name: string,
  items: KeyToPath[] | undefined,
): ConfigFile[] {
  const source = `${resource}/${name}`;
  const object: Pick<ConfigMap, 'data' | 'binaryData'> | undefined =
    sync.record.immutable?.[source] ??
    sync.record.outdated?.objects[source] ??
    ifReachable(() => sync.context.client.find(resource, name, sync.pod.metadata.namespace));
  const texts: Record<string, () => string> = {};
  for (const [key, value] of Object.entries(object?.data ?? {}))
    texts[key] = () => (resource === 'secrets' ? decodeBase64(value) : value);
  for (const [key, value] of Object.entries(object?.binaryData ?? {})) texts[key] = () => decodeBase64(value);
  const wanted = items
    ? items.map(({ key, path }) => ({ key, path }))
    : Object.keys(texts).map((key) => ({ key, path: key }));
  return wanted.flatMap(({ key, path }) => {
    const text = getOwn(texts, key);
    return text ? [{ path, text }] : [];
  });
}

function downward(sync: PodSyncContext, items: DownwardAPIVolumeFile[] | undefined): ConfigFile[] {
  return (items ?? []).map(({ path, fieldRef, resourceFieldRef }) => ({
    path,
    text: () =>
      fieldRef ? resolveFieldRef(sync, fieldRef.fieldPath) : resolveResourceFieldRef(sync, {}, resourceFieldRef!),
  }));
}

function token(
  sync: PodSyncContext,
  { audience, expirationSeconds = 3607 }: ServiceAccountTokenProjection,
): string | undefined {
  const { name, namespace, uid } = sync.pod.metadata;
  const account = sync.spec.serviceAccountName ?? 'default';
  const spec = {
    ...(audience ? { audiences: [audience] } : {}),
    expirationSeconds,
    boundObjectRef: { apiVersion: 'v1', kind: 'Pod', name, uid },
  };
  const request = {
    apiVersion: 'authentication.k8s.io/v1',
    kind: 'TokenRequest',
    metadata: { name: account, namespace },
    spec,
  };
  return (
    ifReachable(() => (sync.context.client.create('serviceaccounts', request, 'token') as Json).status.token) ??
    staleToken(account, namespace)
  );
}

/**
 * The stale token that remains in the volume when no new one can be issued because the ServiceAccount was deleted. The
 * API server no longer accepts it.
 */
function staleToken(account: string, namespace: string | undefined): string {
  const part = (value: object): string => Buffer.from(JSON.stringify(value)).toString('base64url');
  return [
    part({ alg: 'RS256' }),
    part({ sub: `system:serviceaccount:${namespace}:${account}` }),
    Buffer.from(account).toString('base64url'),
  ].join('.');
}

function filesOf(sync: PodSyncContext, source: FileSource): ConfigFile[] {
  if (source.configMap) return filesOfObject(sync, 'configmaps', source.configMap.name!, source.configMap.items);
  if (source.secret)
    return filesOfObject(sync, 'secrets', source.secret.secretName ?? source.secret.name!, source.secret.items);
  if (source.downwardAPI) return downward(sync, source.downwardAPI.items);
  if (source.serviceAccountToken)
    return [{ path: source.serviceAccountToken.path, text: () => token(sync, source.serviceAccountToken!) }];
  if (source.clusterTrustBundle)
    return [{ path: source.clusterTrustBundle.path, text: () => readTrustAnchors(sync, source.clusterTrustBundle!) }];
  if (source.image)
    return Object.entries(imageFiles(source.image.reference!)).map(([path, text]) => ({
      path: path.slice(1),
      text: () => text,
    }));
  return (source.projected?.sources ?? []).flatMap((each) => filesOf(sync, each));
}

export const readConfigVolumeFile = (sync: PodSyncContext, volume: Volume, inside: string): string | undefined =>
  filesOf(sync, volume)
    .find(({ path }) => path === inside)
    ?.text();

export const listConfigVolumePaths = (sync: PodSyncContext, volume: Volume): string[] =>
  filesOf(sync, volume).map(({ path }) => path);
