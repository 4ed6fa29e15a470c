// Finds where a setting is written: in a workload, a static Pod manifest, a mounted object, or a file of a systemd unit.

import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { Container, Pod } from '#kubernetes/apis/types.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import {
  dropInsOf,
  findHostOfNode,
  fragmentPathOf,
  type HostState,
  readFile,
  readUnitDefinition,
} from '#linux/host/index.ts';
import { findStaticPod } from '#node/kubelet/staticPods.ts';
import { findTopOwner } from '../objects.ts';
import { locate, step } from '../steps.ts';
import type { Location, Sentence, Step, WhyContext } from '../types.ts';

export type HostLocation = Extract<Location, { host: string }>;

/** Locates a field of a Pod in what defines the Pod. */
export function locateInPod(pod: KubeObject, field: string, context: WhyContext): Location {
  const host = findHostOfNode(context.cluster.state.hosts, pod.spec.nodeName ?? '');
  const manifest = host && findStaticPod(host, `${pod.metadata.namespace}/${pod.metadata.name}`);
  if (host && manifest) return { host: host.name, path: manifest.path, field };
  const owner = findTopOwner(pod, context.client);
  if (owner === pod) return locate(pod, field);
  return locate(owner, `${owner.kind === 'CronJob' ? 'spec.jobTemplate.' : ''}spec.template.${field}`);
}

/** Locates a file of a container in the volume from which it is mounted. Undefined if it is in the image. */
export function locateMountedFile(
  host: HostState,
  pod: Pod,
  { volumeMounts = [] }: Container,
  path: string,
): Location | undefined {
  const mount = volumeMounts.findLast(({ mountPath }) => `${path}/`.startsWith(`${mountPath.replace(/\/$/, '')}/`));
  const volume = pod.spec.volumes?.find(({ name }) => name === mount?.name);
  const inside = path.slice(mount?.mountPath.replace(/\/$/, '').length);
  if (volume?.hostPath) return { host: host.name, path: `${volume.hostPath.path.replace(/\/$/, '')}${inside}` };
  const name = volume?.configMap?.name ?? volume?.secret?.secretName;
  const kind = volume?.configMap ? 'ConfigMap' : 'Secret';
  return name
    ? { kind, name, namespace: pod.metadata.namespace, field: `data.${mount?.subPath ?? inside.slice(1)}` }
    : undefined;
}

/** Locates the file of a unit, or of its environment, that has this text. Later files take precedence. */
export function locateInUnit(host: HostState, unit: string, text: string): HostLocation {
  const environmentFiles = readUnitDefinition(host, unit).environmentFiles.map((path) => path.replace(/^-/, ''));
  const paths = [fragmentPathOf(host, unit) ?? '', ...dropInsOf(host, unit), ...environmentFiles];
  const hasText = (path: string): boolean =>
    (readFile(host, path) ?? '').split('\n').some((line) => !line.startsWith('#') && line.includes(text));
  return { host: host.name, path: paths.findLast(hasText) ?? `${unit}.service`, field: text };
}

/** A flag of the kubelet takes precedence over the field of its configuration file. */
export function locateKubeletSetting(host: HostState, flag: string, field: string): HostLocation {
  const inUnit = locateInUnit(host, 'kubelet', `--${flag}`);
  if (inUnit.path.startsWith('/')) return inUnit;
  const unitText = readFile(host, locateInUnit(host, 'kubelet', '--config=').path) ?? '';
  return { host: host.name, path: /--config=([^\s"']+)/.exec(unitText)?.[1] ?? '/var/lib/kubelet/config.yaml', field };
}

/** `options` are those of grep, such as `-A4` for a setting that has several lines. */
export const showSetting = (text: Sentence, where: HostLocation, evidence: RegExp | string, options = ''): Step =>
  step(text, `sudo grep ${options && `${options} `}-e ${where.field} ${quoteWord(where.path)}`, evidence, where.host);

/** The directory need not exist. */
export const showDirectory = (text: Sentence, host: HostState, directory: string): Step =>
  step(text, `sudo ls -l ${quoteWord(directory)}`, /total|No such file/, host.name);
