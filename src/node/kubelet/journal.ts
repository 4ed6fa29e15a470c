// Writes the kubelet's log to the host's journal, in klog format.
import { formatKlogHeader, type KlogSeverity } from '#lib/go/klog.ts';
import type { Instant } from '#lib/sim/index.ts';
import { appendJournalEntry, type HostState, type JournalEntry, lastOccurrenceOf, mainPid } from '#linux/host/index.ts';

/**
 * Formats the message and key-value pairs of a line such as `E0302 10:00:00.123000 1234 pod_workers.go:1324] "..."
 * key="value"`.
 */
const formatStructuredMessage = (message: string, values: Readonly<Record<string, string>>): string =>
  JSON.stringify(message) +
  Object.entries(values)
    .map(([key, value]) => ` ${key}=${JSON.stringify(value)}`)
    .join('');

/** Writes one log line. Hollow nodes have no journal. */
export function writeKubeletLogLine(
  host: HostState,
  at: Instant,
  severity: KlogSeverity,
  sourceLocation: string,
  text: string,
): void {
  const pid = mainPid(host, 'kubelet');
  if (host.runtime === 'hollow' || pid === undefined) return;
  appendJournalEntry(host, at, {
    unit: 'kubelet',
    from: 'kubelet',
    pid,
    text: `${formatKlogHeader(severity, at, pid, sourceLocation)} ${text}`,
  });
}

export const logKubeletMessage = (
  host: HostState,
  at: Instant,
  severity: KlogSeverity,
  sourceLocation: string,
  message: string,
  values: Readonly<Record<string, string>> = {},
): void => writeKubeletLogLine(host, at, severity, sourceLocation, formatStructuredMessage(message, values));

/** Logs the fatal error with which the kubelet exits. A multiline error uses klog's block format. */
export function logFatalError(host: HostState, at: Instant, error: string): void {
  const pid = mainPid(host, 'kubelet');
  if (!error.includes('\n') || pid === undefined) {
    logKubeletMessage(host, at, 'E', 'run.go:72', 'command failed', { err: error });
    return;
  }
  writeKubeletLogLine(host, at, 'E', 'run.go:72', '"command failed" err=<');
  for (const text of [...error.split('\n').map((line) => `        ${line}`), ' >'])
    appendJournalEntry(host, at, { unit: 'kubelet', from: 'kubelet', pid, text });
}

/** A message without its time. */
export type KubeletMessage = readonly [
  severity: KlogSeverity,
  sourceLocation: string,
  message: string,
  values: Readonly<Record<string, string>>,
];

/** The running kubelet's most recent entry with this message. */
function findEntry(host: HostState, [, sourceLocation, message, values]: KubeletMessage): JournalEntry | undefined {
  const pid = mainPid(host, 'kubelet');
  const since = host.units.kubelet?.since ?? 0;
  const suffix = ` ${sourceLocation}] ${formatStructuredMessage(message, values)}`;
  return host.journal?.findLast((entry) => entry.pid === pid && entry.at >= since && entry.text.endsWith(suffix));
}

/** When the running kubelet last logged this message. */
export function lastLogged(host: HostState, message: KubeletMessage): Instant | undefined {
  const entry = findEntry(host, message);
  return entry && lastOccurrenceOf(entry);
}

/** Several simulated syncs within this many milliseconds stand for one attempt of a real kubelet. */
const attemptMs = 1_000;

/** Logs the failure of an operation that is retried. Failures at a regular interval share one stored entry. */
export function logFailedAttempt(host: HostState, at: Instant, ...message: KubeletMessage): void {
  const entry = findEntry(host, message);
  const every = entry ? at - lastOccurrenceOf(entry) : Number.POSITIVE_INFINITY;
  if (every < attemptMs) return;
  if (entry && (entry.repeat?.every ?? every) === every) entry.repeat = { every, until: at };
  else logKubeletMessage(host, at, ...message);
}

/** The longest time between two calls of `logOngoingFault` for a fault that persists, in milliseconds. */
export const faultCheckIntervalMs = 10_000;

/**
 * Logs a fault that a real kubelet reports every `every` milliseconds, including the occurrences since the previous
 * call. After a longer gap, the fault is assumed to have ended and returned.
 */
export function logOngoingFault(host: HostState, at: Instant, every: number, ...message: KubeletMessage): void {
  const entry = findEntry(host, message);
  const gap = entry ? at - lastOccurrenceOf(entry) : Number.POSITIVE_INFINITY;
  if (gap < every) return;
  if (entry && gap <= every + faultCheckIntervalMs && (entry.repeat?.every ?? every) === every)
    entry.repeat = { every, until: at - (gap % every) };
  else logKubeletMessage(host, at, ...message);
}
