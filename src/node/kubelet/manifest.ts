// Decodes and validates one static Pod manifest (upstream: pkg/kubelet/config/common.go).
import { createHash } from 'node:crypto';
import { formatFieldError } from '#kubernetes/apimachinery/fieldErrors.ts';
import type { ObjectMeta } from '#kubernetes/apimachinery/object.ts';
import { applyPodDefaults } from '#kubernetes/apis/core/pod/defaults.ts';
import { validatePod } from '#kubernetes/apis/core/pod/validation.ts';
import { applySchemaDefaults, decode } from '#kubernetes/apis/decode.ts';
import { getSchemaByName, type OpenApiSchema, typeOfKind } from '#kubernetes/apis/schema.ts';
import type { Pod, PodSpec, Volume, VolumeProjection } from '#kubernetes/apis/types.ts';
import { validateMetadata } from '#kubernetes/apis/validation/metadata.ts';
import { notRegistered, requireTypeMeta } from '#kubernetes/componentconfig/decode.ts';
import { ConfigFileError, parseWith, tryLoad, wrapError } from '#kubernetes/componentconfig/errors.ts';
import { checkJson } from '#lib/go/goJson.ts';
import { toCompactJson } from '#lib/go/json.ts';
import type { Json } from '#lib/json.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import { type HostState, nodeNameOf, readFile } from '#linux/host/index.ts';
import { allContainers } from './podSyncContext.ts';

export const configHashAnnotation = 'kubernetes.io/config.hash';
const podType = 'io.k8s.api.core.v1.Pod';

/** Either the Pod, or the error that the kubelet logs for the file. */
export interface Manifest {
  pod?: Pod | undefined;
  error?: string | undefined;
}

/** Unknown fields are dropped without a warning, so a misspelled field has no effect. */
function decodePod(text: string, isRunning: boolean): Pick<Pod, 'spec'> & { metadata?: Partial<ObjectMeta> } {
  const json = text.trimStart().startsWith('{') ? checkJson(text) : undefined;
  // Earlier releases accepted YAML in flow style, and the Pods that they started keep running.
  if (json && 'error' in json && !isRunning)
    throw new ConfigFileError(`couldn't get version/kind; json parse error: ${json.error}`);

  const document = parseWith(parseYaml, text);
  const meta = requireTypeMeta(document, json ? text : toCompactJson(document));

  // The kubelet registers only the core API group.
  if (meta.apiVersion !== 'v1' || !typeOfKind('', 'v1', meta.kind))
    throw notRegistered(meta, 'pkg/api/legacyscheme/scheme.go:30');
  if (meta.kind !== 'Pod')
    throw new ConfigFileError(`invalid pod: &core.${meta.kind}{TypeMeta:v1.TypeMeta{Kind:"", APIVersion:""}, ...}`);

  const schema = getSchemaByName(podType) as OpenApiSchema;
  const pod = parseWith(() => decode(document, podType, schema).value, text);
  applySchemaDefaults(pod, schema, podType);
  applyPodDefaults(pod);
  return pod;
}

const volumeReferences = {
  csi: 'csidrivers (via CSI volumes)',
  glusterfs: 'endpoints (via glusterFS volumes)',
  persistentVolumeClaim: 'persistentvolumeclaims',
  ephemeral: 'persistentvolumeclaims (via ephemeral volumes)',
};
const projectionReferences = {
  serviceAccountToken: 'serviceaccounts (via projected volumes)',
  clusterTrustBundle: 'clustertrustbundles',
  podCertificate: 'podcertificates',
};

/** A static Pod must be able to run without the API server, so it may not depend on API objects. */
function referencedResource(spec: PodSpec): string | undefined {
  const volumes: Volume[] = spec.volumes ?? [];
  const projections: VolumeProjection[] = volumes.flatMap((volume) => volume.projected?.sources ?? []);
  const variables = allContainers(spec).flatMap(({ env = [], envFrom = [] }) => [
    ...envFrom,
    ...env.map(({ valueFrom }) => valueFrom ?? {}),
  ]);
  const uses = (type: string): boolean =>
    [...volumes, ...projections, ...variables].some(
      (source: Json) => source[type] ?? source[`${type}Ref`] ?? source[`${type}KeyRef`],
    );
  if (spec.serviceAccountName) return 'serviceaccounts';
  if (spec.imagePullSecrets?.length || uses('secret') || volumes.some((volume) => volume.azureFile)) return 'secrets';
  if (uses('configMap')) return 'configmaps';
  if (spec.resourceClaims?.length) return 'resourceclaims';

  return Object.entries({ ...volumeReferences, ...projectionReferences }).find(([type]) => uses(type))?.[1];
}

/** The hash is also the static Pod's UID. */
export const computeStaticPodHash = (hostname: string, path: string, manifest: string): string =>
  createHash('md5').update(`${hostname}${path}${manifest}`).digest('hex');

function toStaticPod(host: HostState, path: string, text: string): Pod {
  const hash = computeStaticPodHash(host.name, path, text);
  const { metadata = {}, spec } = wrapError(
    (message) => `${path}: couldn't parse as pod(${message}), please check config file`,
    () => decodePod(text, hash in host.pods),
  );
  if (!metadata.name) throw new ConfigFileError('invalid pod: name is needed for the pod');

  const nodeName = nodeNameOf(host);
  const tolerations = (spec.tolerations ?? []).filter(
    ({ key, operator, effect }) => key || operator !== 'Exists' || effect !== 'NoExecute',
  );
  const pod: Pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: `${metadata.name}-${nodeName}`,
      namespace: metadata.namespace ?? 'default',
      uid: hash,
      ...(metadata.labels ? { labels: metadata.labels } : {}),
      annotations: { ...metadata.annotations, [configHashAnnotation]: hash, 'kubernetes.io/config.source': 'file' },
    },
    spec: { ...spec, nodeName, tolerations: [...tolerations, { effect: 'NoExecute', operator: 'Exists' }] },
  };
  const errors = [...validateMetadata(pod, { namespaced: true }), ...validatePod(pod)];
  if (errors.length > 0) throw new ConfigFileError(`invalid pod: [${errors.map(formatFieldError).join(' ')}]`);

  const resource = referencedResource(spec);
  if (resource) throw new ConfigFileError(`static pods may not reference ${resource}`);

  return pod;
}

/**
 * Manifests are looked up on every connection to a node and rarely change. The text is the first key because a string
 * caches its hash.
 */
const cache = new Map<string, Map<string, Manifest>>();

/** Returns undefined if the path is not a file. */
export function loadManifest(host: HostState, path: string): Manifest | undefined {
  const text = readFile(host, path);
  if (text === undefined) return undefined;

  if (cache.size > 100) cache.clear();
  const byLocation = cache.getOrInsert(text, new Map<string, Manifest>());

  const location = `${host.name} ${nodeNameOf(host)} ${path}`;
  if (!byLocation.has(location)) {
    const { value: pod, error } = tryLoad(() => toStaticPod(host, path, text));
    byLocation.set(location, { pod, error });
  }

  return byLocation.get(location);
}
