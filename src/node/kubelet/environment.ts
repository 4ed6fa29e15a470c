// Builds a container's environment from literal values, ConfigMaps, Secrets, Pod fields and Services.

import { parseQuantity } from '#kubernetes/apimachinery/quantity.ts';
import type {
  ConfigMapKeySelector,
  Container,
  EnvVarSource,
  ResourceFieldSelector,
  SecretKeySelector,
} from '#kubernetes/apis/types.ts';
import { decodeBase64 } from '#lib/formats/base64.ts';
import { getOwn } from '#lib/json.ts';
import { nodeNameOf } from '#linux/host/index.ts';
import { type ConfigContent, readConfigSource } from './configCache.ts';
import { resolveFileKeyRef } from './envFile.ts';
import { allContainers, ContainerConfigError, type PodSyncContext, tryApiRequest } from './podSyncContext.ts';

function configOf(
  sync: PodSyncContext,
  resource: 'configmaps' | 'secrets',
  name: string,
  optional: boolean | undefined,
): ConfigContent | undefined {
  const found = readConfigSource(sync, { resource, name });
  if (found === 'away')
    throw new ContainerConfigError(
      `failed to sync ${resource === 'secrets' ? 'secret' : 'configmap'} cache: timed out waiting for the condition`,
    );
  if (!found && !optional)
    throw new ContainerConfigError(`${resource === 'secrets' ? 'secret' : 'configmap'} "${name}" not found`);
  return found;
}

function keyOf(
  sync: PodSyncContext,
  resource: 'configmaps' | 'secrets',
  ref: ConfigMapKeySelector | SecretKeySelector,
): string | undefined {
  const object = configOf(sync, resource, ref.name!, ref.optional);
  const value = getOwn<string>(object?.data, ref.key);
  if (value === undefined && !ref.optional)
    throw new ContainerConfigError(
      `couldn't find key ${ref.key} in ${resource === 'secrets' ? 'Secret' : 'ConfigMap'} ${sync.pod.metadata.namespace}/${ref.name}`,
    );
  return value === undefined ? undefined : resource === 'secrets' ? decodeBase64(value) : value;
}

const formatDownwardMap = (map: Record<string, string> = {}): string =>
  Object.keys(map)
    .sort()
    .map((key) => `${key}=${JSON.stringify(getOwn(map, key))}`)
    .join('\n');

/** A Pod field, formatted as in the downward API. */
export function resolveFieldRef({ pod, spec, record, host }: PodSyncContext, path: string): string {
  const [, field, key] = /^metadata\.(labels|annotations)(?:\['(.*)'\])?$/.exec(path) ?? [];
  if (field === 'labels' || field === 'annotations')
    return key === undefined ? formatDownwardMap(pod.metadata[field]) : (getOwn(pod.metadata[field], key) ?? '');
  const fields: Record<string, string | undefined> = {
    'metadata.name': pod.metadata.name,
    'metadata.namespace': pod.metadata.namespace,
    'metadata.uid': pod.metadata.uid,
    'spec.nodeName': nodeNameOf(host),
    'spec.serviceAccountName': spec.serviceAccountName,
    'status.hostIP': host.facts.address,
    'status.hostIPs': host.facts.address,
    'status.podIP': record.sandbox?.ip,
    'status.podIPs': record.sandbox?.ip,
  };
  return fields[path] ?? '';
}

const numberIn = (text: string): number => Number(parseQuantity(text).nanos) / 1e9;
const units: Readonly<Record<string, number>> = {
  '1m': 0.001,
  '1': 1,
  '1k': 1e3,
  '1M': 1e6,
  '1G': 1e9,
  '1Ki': 1024,
  '1Mi': 1024 ** 2,
  '1Gi': 1024 ** 3,
};

/** A request or limit in whole units of the divisor, rounded up. */
export function resolveResourceFieldRef(
  { spec, host }: PodSyncContext,
  container: Pick<Container, 'resources'>,
  ref: ResourceFieldSelector,
): string {
  const of = ref.containerName ? allContainers(spec).find((c) => c.name === ref.containerName) : container;
  const [list, name] = ref.resource.split('.') as ['requests' | 'limits', string];
  const given =
    of?.resources?.[list]?.[name] ??
    (list === 'requests' ? undefined : name === 'cpu' ? host.facts.cpu : host.facts.memory);
  const divisor = String(ref.divisor ?? '1') === '0' ? '1' : String(ref.divisor ?? '1');
  return String(Math.ceil((given === undefined ? 0 : numberIn(String(given))) / (units[divisor] ?? 1) - 1e-9));
}

function resolveValueFrom(sync: PodSyncContext, container: Container, from: EnvVarSource): string | undefined {
  if (from.configMapKeyRef) return keyOf(sync, 'configmaps', from.configMapKeyRef);
  if (from.secretKeyRef) return keyOf(sync, 'secrets', from.secretKeyRef);
  if (from.fieldRef) return resolveFieldRef(sync, from.fieldRef.fieldPath);
  if (from.resourceFieldRef) return resolveResourceFieldRef(sync, container, from.resourceFieldRef);
  if (from.fileKeyRef) return resolveFileKeyRef(sync, from.fileKeyRef);
  return '';
}

/** Expands `$(NAME)` in a value or an argument. `$$` is a literal dollar sign, and unknown names are left unchanged. */
export const expandEnvReferences = (text: string, env: Readonly<Record<string, string>>): string =>
  text.replace(/\$\$|\$\(([A-Za-z_][A-Za-z0-9_.-]*)\)/g, (whole, name) =>
    whole === '$$' ? '$' : (getOwn(env, name) ?? whole),
  );

/**
 * The environment variables that Kubernetes sets in a container. Throws ConfigError if a required object or key is
 * missing.
 */
export function buildContainerEnv(sync: PodSyncContext, container: Container): Record<string, string> {
  const env: Record<string, string> = {};
  for (const from of container.envFrom ?? []) {
    const resource = from.configMapRef ? 'configmaps' : 'secrets';
    const ref = from.configMapRef ?? from.secretRef!;
    const object = configOf(sync, resource, ref.name!, ref.optional);
    for (const key in object?.data ?? {})
      env[`${from.prefix ?? ''}${key}`] =
        resource === 'secrets' ? decodeBase64(object!.data![key]!) : object!.data![key]!;
  }
  for (const variable of container.env ?? []) {
    const value = variable.valueFrom
      ? resolveValueFrom(sync, container, variable.valueFrom)
      : expandEnvReferences(variable.value ?? '', { ...serviceEnvVars(sync), ...env });
    if (value !== undefined) env[variable.name] = value;
  }
  return { ...serviceEnvVars(sync), ...env };
}

/** The Docker link-style variables for the Services in the Pod's namespace. */
function serviceEnvVars({ context, pod, spec, record }: PodSyncContext): Record<string, string> {
  if (record.manifest) return {};
  const listed = tryApiRequest(() => context.client.list('services', { namespace: pod.metadata.namespace }));
  const kubernetes =
    pod.metadata.namespace === 'default'
      ? undefined
      : tryApiRequest(() => context.client.find('services', 'kubernetes', 'default'));
  const all = [...(kubernetes && kubernetes !== 'away' ? [kubernetes] : []), ...(listed === 'away' ? [] : listed)];
  const out: Record<string, string> = {};
  for (const service of all) {
    const ip = service.spec.clusterIP;
    const always = service.metadata.name === 'kubernetes' && service.metadata.namespace === 'default';
    if (!ip || ip === 'None' || (!always && spec.enableServiceLinks === false)) continue;
    const name = service.metadata.name.toUpperCase().replaceAll('-', '_');
    const ports = service.spec.ports ?? [];
    out[`${name}_SERVICE_HOST`] = ip;
    out[`${name}_SERVICE_PORT`] = String(ports[0]?.port ?? '');
    for (const port of ports) {
      if (port.name) out[`${name}_SERVICE_PORT_${port.name.toUpperCase().replaceAll('-', '_')}`] = String(port.port);
      const protocol = port.protocol ?? 'TCP';
      const url = `${protocol.toLowerCase()}://${ip}:${port.port}`;
      const prefix = `${name}_PORT_${port.port}_${protocol}`;
      out[`${name}_PORT`] ??= url;
      Object.assign(out, {
        [prefix]: url,
        [`${prefix}_PROTO`]: protocol.toLowerCase(),
        [`${prefix}_PORT`]: String(port.port),
        [`${prefix}_ADDR`]: ip,
      });
    }
  }
  return out;
}
