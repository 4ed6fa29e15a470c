// Reduces a workload to named fields, so that equivalent manifests, such as a recreated one, have equal fields.

import type { Container, PodSpec } from '#kubernetes/apis/types.ts';
import { toCanonicalJson } from '#lib/formats/canonicalJson.ts';
import { shortRepositoryOf } from '#lib/formats/imageReference.ts';
import { isObject, type Json } from '#lib/json.ts';
import { listNginxStatements } from '#node/containers/index.ts';
import type { ApplicationObject } from './objects.ts';

/** Values by names such as `dnsPolicy` or `command of container web`. */
type ObjectFields = Map<string, string>;

type FieldEntry = [name: string, value: string];

function flatten(value: Json, path = ''): FieldEntry[] {
  if (isObject(value)) return Object.keys(value).flatMap((key) => flatten(value[key], path ? `${path}.${key}` : key));
  if (value === undefined || value === false || value?.length === 0) return [];
  return [[path, typeof value === 'string' ? value : toCanonicalJson(value)]];
}

const formatArgument = (word: string): string => (/^$|[\s;]/.test(word) ? JSON.stringify(word) : word);

/** Names each directive with its blocks, so that neither layout nor comments matter. */
const listDirectives = (text: string): FieldEntry[] =>
  listNginxStatements(text)
    .filter(({ ending }) => ending === ';')
    .map(({ words, blocks }) => {
      const nameLength = /^set$|_header$/.test(words[0] ?? '') ? 2 : 1;
      const name = words.slice(0, nameLength).join(' ');
      return [`directive ${name} in "${blocks.join(' > ')}"`, words.slice(nameLength).map(formatArgument).join(' ')];
    });

/** A Service can be addressed by its short or its full name, with or without a port. */
const shortenHost = (name: string, value: string): string =>
  name.endsWith('HOST') ? value.replace(/^([a-z][^.:]*)[.:].*/, '$1') : value;

function listContainerFields(container: Container, pod: PodSpec): FieldEntry[] {
  const { name, image = '', command = [], args = [], env = [], volumeMounts = [], ports = [], ...rest } = container;
  const repository = shortRepositoryOf(image);
  const argv = [...command, ...args];

  // The entrypoint of an image may be repeated in the command.
  if (argv[0] === repository.split('/').at(-1)) argv.shift();
  const { runAsUser, runAsNonRoot } = { ...pod.securityContext, ...rest.securityContext };
  const derived = {
    image: repository,
    command: argv.length > 0 ? `"${argv.join(' ')}"` : undefined,
    user: runAsUser === 0 && !runAsNonRoot ? 'root' : 'not root',
    hostPort: ports.flatMap(({ hostPort }) => hostPort ?? []).join(', '),
  };
  const entries = [
    ...flatten({ ...rest, ...derived }),
    ...env.map(({ name: variable, value = '', valueFrom }): FieldEntry => {
      const source = valueFrom?.secretKeyRef ? 'a key of a Secret' : valueFrom && toCanonicalJson(valueFrom);
      return [`variable ${variable}`, source ?? `"${shortenHost(variable, value)}"`];
    }),
    ...volumeMounts.map(({ name: volume, mountPath }): FieldEntry => {
      const type = Object.keys(pod.volumes?.find((each) => each.name === volume) ?? {}).find((key) => key !== 'name');
      return [`volume at ${mountPath.replace(/(.)\/$/, '$1')}`, `of type ${type ?? 'persistentVolumeClaim'}`];
    }),
  ];
  return [
    [`container ${name}`, 'present'],
    ...entries.map(([field, value]): FieldEntry => [`${field} of container ${name}`, value]),
  ];
}

export const podSpecOf = ({ content }: ApplicationObject): PodSpec | undefined =>
  (content.jobTemplate?.spec ?? content).template?.spec;

function listPodFields(pod: PodSpec, objects: readonly ApplicationObject[], mainName: string): FieldEntry[] {
  const { containers, initContainers = [], volumes = [], serviceAccountName, serviceAccount: _, ...rest } = pod;
  // `kubectl create deployment` names the container after its image.
  const isRenamed = containers.every(({ name }) => name !== mainName);
  const renamed = containers.map((each, i) => (isRenamed && i === 0 ? { ...each, name: mainName } : each));
  const files = volumes.flatMap(({ configMap }): string[] =>
    Object.values(objects.find(({ kind, name }) => kind === 'ConfigMap' && name === configMap?.name)?.content ?? {}),
  );
  const hostPaths = volumes.flatMap(({ hostPath }) => hostPath?.path ?? []).join(', ');
  return [
    ...[...renamed, ...initContainers].flatMap((container) => listContainerFields(container, pod)),
    ...flatten({ ...rest, serviceAccountName: serviceAccountName || 'default', 'hostPath volume': hostPaths }),
    ...files.flatMap(listDirectives),
  ];
}

/**
 * Returns the fields of a workload, including the configuration that it mounts from `objects`, or of a
 * PersistentVolume. `mainName` is the name under which its main container is compared.
 */
export function listFields(
  object: ApplicationObject,
  objects: readonly ApplicationObject[],
  mainName: string,
): ObjectFields {
  const { kind, content } = object;
  if (kind === 'PersistentVolume') {
    const nodeAffinity = content.nodeAffinity && 'set';
    const reclaimPolicy = content.persistentVolumeReclaimPolicy === 'Retain' && 'Retain';
    return new Map(flatten({ nodeAffinity, persistentVolumeReclaimPolicy: reclaimPolicy }));
  }
  const pod = podSpecOf(object);
  if (!pod) return new Map();
  const own = { ...content, ...content.jobTemplate?.spec, jobTemplate: undefined, template: undefined };
  return new Map([...listPodFields(pod, objects, mainName), ...flatten(own)]);
}
