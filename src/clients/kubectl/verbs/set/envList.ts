// kubectl set env --list: prints a container's environment variables and, with --resolve, the values they reference.

import { parseQuantity } from '#kubernetes/apimachinery/quantity.ts';
import { errorMessage } from '#lib/errors.ts';
import { byCodePoint, goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import { CommandError, type KubectlCall } from '../../call.ts';
import type { ResourceInfo } from '../../resources/index.ts';

function formatValueFrom({ configMapKeyRef, secretKeyRef, fieldRef, resourceFieldRef }: Json): string {
  if (configMapKeyRef) return `configmap ${configMapKeyRef.name}, key ${configMapKeyRef.key}`;
  if (secretKeyRef) return `secret ${secretKeyRef.name}, key ${secretKeyRef.key}`;
  if (fieldRef) return `field path ${fieldRef.fieldPath}`;
  if (resourceFieldRef)
    return `resource field ${resourceFieldRef.containerName ? `${resourceFieldRef.containerName}/` : ''}${resourceFieldRef.resource}`;
  return 'invalid valueFrom';
}

function fetchKeyValue(call: KubectlCall, resource: string, { name, key }: Json, subject: string): string {
  const { namespace } = call.factory.namespace();
  const object = call.factory.request('GET', `/api/v1/namespaces/${namespace}/${resource}/${name}`);
  const value = object.data?.[key];
  if (value === undefined) throw new CommandError(`key ${key} not found in ${subject} ${name}`);
  return value;
}

const mapText = (map: Json): string =>
  Object.keys(map ?? {})
    .sort(byCodePoint)
    .map((key) => `${key}=${goQuote(map[key])}`)
    .join('\n');

function fieldOf({ metadata }: Json, path: string): string {
  const subscript = /^(.+?)\['(.*)'\]$/s.exec(path);
  if (subscript) {
    const [, map = '', key = ''] = subscript;
    if (map !== 'metadata.annotations' && map !== 'metadata.labels')
      throw new CommandError(`fieldPath ${goQuote(map)} does not support subscript`);
    return metadata[map.slice('metadata.'.length)]?.[key] ?? '';
  }
  const [, field = ''] = /^metadata\.(annotations|labels|name|namespace|uid)$/.exec(path) ?? [];
  if (!field) throw new CommandError(`unsupported fieldPath: ${path}`);
  return field === 'annotations' || field === 'labels' ? mapText(metadata[field]) : (metadata[field] ?? '');
}

const supportedResources = ['cpu', 'memory', 'ephemeral-storage'];

function resourceOf({ resources = {} }: Json, { resource, divisor = '0' }: Json): string {
  const [, field = '', name = ''] = /^(limits|requests)\.(.+)$/.exec(resource) ?? [];
  if (!supportedResources.includes(name) && !name.startsWith('hugepages-'))
    throw new CommandError(`Unsupported container resource : ${resource}`);
  const unit = parseQuantity(divisor === '0' ? '1' : divisor).asNumber();
  return String(Math.ceil(parseQuantity(resources[field]?.[name] ?? '0').asNumber() / unit));
}

function resolveValueFrom(
  call: KubectlCall,
  { object }: ResourceInfo,
  container: Json,
  { configMapKeyRef, secretKeyRef, fieldRef, resourceFieldRef }: Json,
): string {
  if (secretKeyRef) return Buffer.from(fetchKeyValue(call, 'secrets', secretKeyRef, 'secret'), 'base64').toString();
  if (configMapKeyRef) return fetchKeyValue(call, 'configmaps', configMapKeyRef, 'config map');
  if (fieldRef) return fieldOf(object, fieldRef.fieldPath);
  if (resourceFieldRef) return resourceOf(container, resourceFieldRef);
  throw new CommandError('invalid valueFrom');
}

/** Prints the variables. Returns false if a reference that had to be resolved could not be. */
export function listVariables(call: KubectlCall, info: ResourceInfo, container: Json): boolean {
  const failures = new Map<string, string[]>();
  const { stdout } = call.environment;
  stdout(`# ${info.object.kind} ${info.name}, container ${container.name}\n`);
  for (const { name, value = '', valueFrom } of container.env ?? []) {
    if (!valueFrom) {
      stdout(`${name}=${value}\n`);
      continue;
    }
    try {
      stdout(
        call.flags.bool('resolve')
          ? `${name}=${resolveValueFrom(call, info, container, valueFrom)}\n`
          : `# ${name} from ${formatValueFrom(valueFrom)}\n`,
      );
    } catch (error) {
      stdout(`# ${name} from ${formatValueFrom(valueFrom)}\n`);
      const reason = errorMessage(error);
      failures.getOrInsert(reason, []).push(name);
    }
  }
  const lines = [...failures].map(
    ([reason, names]) => `error retrieving reference for ${names.sort(byCodePoint).join(', ')}: ${reason}`,
  );
  for (const line of lines.sort(byCodePoint)) call.printError(line);
  return failures.size === 0;
}
