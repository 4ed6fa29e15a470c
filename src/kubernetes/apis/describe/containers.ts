// `kubectl describe` output for containers: image, ports, command, state, resources, probes, environment and mounts.
import { byCodePoint, goQuote } from '#lib/go/goFormat.ts';
import { formatQuantityCell } from '../support/quantities.ts';
import type {
  Container,
  ContainerPort,
  ContainerState,
  ContainerStateTerminated,
  ContainerStatus,
  Pod,
  ResourceRequirements,
  SeccompProfile,
} from '../types.ts';
import type { DescribeWriter } from './describeWriter.ts';
import { writeEnvironment } from './environment.ts';
import { formatTrueFalse, orNone, sortedKeys } from './metadata.ts';
import { formatProbe } from './probes.ts';

interface ContainersOptions {
  /** In templates, the heading is indented by two spaces and container names by three. */
  isTemplate?: boolean;
  statuses?: readonly ContainerStatus[] | undefined;
  pod?: Pod;
}

export function writeContainers(
  out: DescribeWriter,
  label: string,
  containers: Container[] = [],
  { isTemplate, statuses = [], pod }: ContainersOptions = {},
): void {
  out.row(isTemplate ? 1 : 0, `${label}:${containers.length === 0 ? ' <none>' : ''}`);
  for (const container of containers) {
    const status = statuses.find(({ name }) => name === container.name);
    out.row(1, `${isTemplate ? ' ' : ''}${container.name}:`);
    writeImage(out, container, status);
    writeSeccomp(out, container.securityContext?.seccompProfile, 2, 3);
    writeCommand(out, container);
    if (status) writeState(out, status);
    writeResources(out, container.resources, 2);
    writeProbes(out, container);
    writeEnvironment(out, container, pod);
    writeMounts(out, container);
  }
}

function writeImage(
  out: DescribeWriter,
  { image = '', ports = [] }: Container,
  status: ContainerStatus | undefined,
): void {
  if (status) out.field('Container ID', status.containerID ?? '', 2);
  out.field('Image', image, 2);
  if (status) out.field('Image ID', status.imageID ?? '', 2);
  writePorts(out, 'Port', ports, ({ containerPort }) => containerPort);
  writePorts(out, 'Host Port', ports, ({ hostPort }) => hostPort ?? 0);
}

function writePorts(
  out: DescribeWriter,
  label: string,
  ports: ContainerPort[],
  number: (port: ContainerPort) => number,
): void {
  const text = ports
    .map((port) => `${number(port)}/${port.protocol ?? ''}${port.name ? ` (${port.name})` : ''}`)
    .join(', ');
  out.field(text.includes(',') ? `${label}s` : label, orNone(text), 2);
}

export function writeSeccomp(
  out: DescribeWriter,
  profile: SeccompProfile | undefined,
  level: number,
  detailLevel: number,
): void {
  if (!profile) return;
  out.field('SeccompProfile', profile.type, level);
  if (profile.type === 'Localhost') out.field('LocalhostProfile', profile.localhostProfile ?? '', detailLevel);
}

function writeCommand(out: DescribeWriter, { command = [], args = [] }: Container): void {
  for (const [label, words] of [['Command', command] as const, ['Args', args] as const]) {
    if (words.length === 0) continue;
    out.heading(label, 2);
    for (const word of words) for (const line of word.split('\n')) out.row(3, line);
  }
}

function writeState(out: DescribeWriter, status: ContainerStatus): void {
  writeOneState(out, 'State', status.state);
  if (status.lastState?.terminated) writeOneState(out, 'Last State', status.lastState);
  out.field('Ready', formatTrueFalse(status.ready), 2);
  out.field('Restart Count', status.restartCount ?? 0, 2);
}

function writeOneState(
  out: DescribeWriter,
  label: string,
  { running, waiting, terminated }: ContainerState = {},
): void {
  out.field(label, running ? 'Running' : terminated && !waiting ? 'Terminated' : 'Waiting', 2);
  if (running) out.field('Started', out.time(running.startedAt), 3);
  else if (waiting) writeText(out, 'Reason', waiting.reason);
  else if (terminated) writeTerminated(out, terminated);
}

function writeText(out: DescribeWriter, label: string, text: string | undefined): void {
  if (text) out.field(label, text, 3);
}

function writeTerminated(
  out: DescribeWriter,
  { reason, message, exitCode, signal, startedAt, finishedAt }: ContainerStateTerminated,
): void {
  writeText(out, 'Reason', reason);
  writeText(out, 'Message', message);
  out.field('Exit Code', exitCode ?? 0, 3);
  if (signal !== undefined && signal > 0) out.field('Signal', signal, 3);
  out.field('Started', out.time(startedAt), 3);
  out.field('Finished', out.time(finishedAt), 3);
}

export function writeResources(out: DescribeWriter, resources: ResourceRequirements | undefined, level: number): void {
  for (const [label, amounts] of [['Limits', resources?.limits] as const, ['Requests', resources?.requests] as const]) {
    const names = sortedKeys(amounts);
    if (names.length > 0) out.heading(label, level);
    for (const name of names) out.field(name, formatQuantityCell(amounts?.[name]), level + 1);
  }
}

function writeProbes(out: DescribeWriter, { livenessProbe, readinessProbe, startupProbe }: Container): void {
  if (livenessProbe) out.field('Liveness', formatProbe(livenessProbe, out.release), 2);
  if (readinessProbe) out.field('Readiness', formatProbe(readinessProbe, out.release), 2);
  if (startupProbe) out.field('Startup', formatProbe(startupProbe, out.release), 2);
}

const byPath =
  <Field extends string>(field: Field) =>
  (a: Record<Field, string>, b: Record<Field, string>): number =>
    byCodePoint(a[field], b[field]);

function writeMounts(out: DescribeWriter, { volumeMounts = [], volumeDevices = [] }: Container): void {
  const none = volumeMounts.length === 0 ? ['<none>'] : [];
  out.row(2, 'Mounts:', ...none);
  for (const { mountPath, name, readOnly, subPath } of [...volumeMounts].sort(byPath('mountPath'))) {
    out.row(3, `${mountPath} from ${name} (${readOnly ? 'ro' : 'rw'}${subPath ? `,path=${goQuote(subPath)}` : ''})`);
  }
  if (volumeDevices.length === 0) return;
  // Like upstream, this prints `<none>` if there are no mounts, even though there are devices.
  out.row(2, 'Devices:', ...none);
  for (const { devicePath, name } of [...volumeDevices].sort(byPath('devicePath')))
    out.row(3, `${devicePath} from ${name}`);
}
