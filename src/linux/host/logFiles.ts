// Container log files in the CRI format. The runtime writes them; the kubelet, crictl and the user read them.
import { fnv32, type Instant } from '#lib/sim/index.ts';
import { removeFile } from './files.ts';
import type { HostPod } from './podState.ts';
import type { HostFile, HostState } from './state.ts';

type Stream = 'stdout' | 'stderr';

export interface ContainerLogLine {
  at: Instant;
  /** The timestamp as written in the file, with nanosecond precision. */
  stamp: string;
  stream: Stream;
  text: string;
}

/**
 * A log larger than this is rotated, and one rotated file is kept. A real kubelet rotates at ten times this size, but
 * here all files are part of the saved state.
 */
const maxFileSize = 1_048_576;
/** Longer lines are split into partial (`P`) entries. */
const maxLineLength = 16_384;

const directories = { pods: '/var/log/pods', containers: '/var/log/containers' };
export const podLogDirectoryOf = ({ namespace, name, uid }: HostPod): string =>
  `${directories.pods}/${namespace}_${name}_${uid}`;

/** `attempt` is the number of earlier runs of the container. */
export const logPathOf = (pod: HostPod, container: string, attempt: number): string =>
  `${podLogDirectoryOf(pod)}/${container}/${attempt}.log`;

const logSymlinkPath = ({ namespace, name }: HostPod, container: string, id: string): string =>
  `${directories.containers}/${name}_${namespace}_${container}-${id}.log`;

/**
 * Creates the log file when the container is created, along with the /var/log/containers symlink that log collectors
 * use.
 */
export function openLog(
  host: HostState,
  pod: HostPod,
  container: string,
  { id, path }: { id: string; path: string },
): void {
  for (const [directory, mode] of [
    [directories.pods, 0o750],
    [directories.containers, 0o755],
  ] as const)
    host.files[directory] ??= { text: '', mode, owner: 'root', directory: true };
  host.files[path] ??= { text: '', mode: 0o640, owner: 'root' };
  host.files[logSymlinkPath(pod, container, id)] ??= { text: '', mode: 0o777, owner: 'root', link: path };
}

/**
 * Formats `2026-11-21T01:00:05.123456789Z`. The clock has millisecond resolution; the remaining digits are synthetic
 * and only increase.
 */
function formatLogTimestamp(at: Instant, nanoseconds: number): string {
  return `${new Date(at).toISOString().slice(0, 23)}${String(nanoseconds).padStart(6, '0')}Z`;
}

export function appendLog(
  host: HostState,
  path: string,
  lines: readonly Pick<ContainerLogLine, 'at' | 'stream' | 'text'>[],
): void {
  const file = host.files[path];
  if (!file || lines.length === 0) return;
  let before = { at: 0, nanoseconds: 0 };
  const added = lines.map(({ at, stream, text }) => {
    const step = 1 + (fnv32(`${at}${text}`) % 90_000);
    before = { at, nanoseconds: before.at === at ? Math.min(before.nanoseconds + step, 999_999) : step * 5 };
    const stamp = formatLogTimestamp(at, before.nanoseconds);
    const parts =
      text.length > maxLineLength
        ? Array.from({ length: Math.ceil(text.length / maxLineLength) }, (_, i) =>
            text.slice(i * maxLineLength, (i + 1) * maxLineLength),
          )
        : [text];
    return parts.map((part, i) => `${stamp} ${stream} ${i < parts.length - 1 ? 'P' : 'F'} ${part}\n`).join('');
  });
  // Skip the lines of a large batch that repeated rotation would discard anyway.
  let { text } = file;
  for (const line of added.slice(firstRetainedIndex(added))) {
    if (text.length > maxFileSize) {
      storeRotatedFile(host, path, { ...file, text }, before.at);
      text = '';
    }
    text += line;
  }
  host.files[path] = { ...file, text };
}

/** The index of the first line that still fits in the current and the rotated file. */
function firstRetainedIndex(lines: readonly string[]): number {
  let length = 0;
  let first = lines.length;
  while (first > 0 && length < 2 * maxFileSize) length += (lines[--first] as string).length;
  return first;
}

function storeRotatedFile(host: HostState, path: string, file: HostFile, at: Instant): void {
  for (const other in host.files) if (other.startsWith(`${path}.`)) delete host.files[other];
  host.files[`${path}.${new Date(at).toISOString().slice(0, 19).replaceAll(/[-:]/g, '').replace('T', '-')}`] = file;
}

/** Parses a log file, joining partial entries and skipping malformed lines. */
export function parseContainerLog(text: string): ContainerLogLine[] {
  const lines: ContainerLogLine[] = [];
  const partial: Record<string, string> = {};
  for (const line of text.split('\n')) {
    const [, stamp, stream, tag, part] = /^(\S+) (stdout|stderr) ([FP]) (.*)$/s.exec(line) ?? [];
    if (stamp === undefined || stream === undefined || part === undefined) continue;
    const whole = (partial[stream] ?? '') + part;
    partial[stream] = tag === 'P' ? whole : '';
    if (tag === 'F') lines.push({ at: Date.parse(stamp), stamp, stream: stream as Stream, text: whole });
  }
  return lines;
}

/** Deletes the log files and symlink of a container run that is no longer kept. */
export function removeContainerLog(
  host: HostState,
  pod: HostPod,
  container: string,
  { id, path }: { id: string; path: string },
): void {
  for (const name in host.files) if (name === path || name.startsWith(`${path}.`)) delete host.files[name];
  delete host.files[logSymlinkPath(pod, container, id)];
}

export function removePodLogs(host: HostState, pod: HostPod): void {
  const directory = podLogDirectoryOf(pod);
  for (const name in host.files) if (host.files[name]?.link?.startsWith(`${directory}/`)) delete host.files[name];
  removeFile(host, directory);
}
