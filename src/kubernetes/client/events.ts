// Records Events for components and aggregates repeats. Mirrors the observable behavior of client-go's event
// correlator.
import { formatMicroTime, formatTime, type KubeObject } from '../apimachinery/object.ts';
import { isReason } from '../apimachinery/status.ts';
import type { Client } from './types.ts';

export interface EventToRecord {
  /** The involved object. */
  involvedObject: KubeObject;
  type: 'Normal' | 'Warning';
  reason: string;
  message: string;
  /** The part of the object that the Event concerns, such as `spec.containers{web}`. */
  fieldPath?: string;
  /** The node on which the reporting component runs. */
  host?: string;
  /**
   * Set by components that use the events.k8s.io API: the action, the reporting host and an optional related object.
   */
  during?: { action: string; on: string; related?: KubeObject };
}

const referenceTo = (object: KubeObject, fieldPath: string | undefined): Record<string, unknown> => {
  const { name, namespace, uid, resourceVersion } = object.metadata;
  return {
    kind: object.kind,
    ...(namespace ? { namespace } : {}),
    name,
    uid,
    apiVersion: object.apiVersion,
    ...(resourceVersion ? { resourceVersion } : {}),
    ...(fieldPath ? { fieldPath } : {}),
  };
};

/**
 * After this many milliseconds without a repeat, a new Event is created, because the old one has expired on the API
 * server.
 */
const eventTtlMs = 3_600_000;

/**
 * Up to nine distinct messages with the same object and reason, at most ten minutes apart, get separate Events. Further
 * ones are combined.
 */
const maxSimilarEvents = 9;
const similarIntervalMs = 600_000;

/**
 * Rate limit per source and object: a burst of 25 writes, then one every five minutes. Dropped repeats are still
 * counted in the next write.
 */
const burst = 25;
const refillIntervalMs = 300_000;

/**
 * An events.k8s.io series ends after six minutes without a repeat. Its count is written when it starts and then every
 * 30 minutes.
 */
const seriesTimeoutMs = 360_000;
const seriesRefresh = 1_800_000;

export interface EventCacheEntry {
  /** The Event's name, or empty for entries that are only counters. */
  name: string;
  /** The time of the last occurrence. */
  at: number;
  count?: number;
}

/** For each cache, the Event name suffixes that were generated at the latest instant. */
const latestSuffixes = new WeakMap<object, { at: number; suffixes: Set<string> }>();

/** The equivalent of client-go's event correlator. Its cache is part of the saved cluster state. */
export class EventRecorder {
  constructor(private readonly cache: Record<string, EventCacheEntry>) {}

  /**
   * Counts an occurrence. The first one gets an Event name, which repeats reuse. `last` is the time of the previous
   * occurrence.
   */
  count(
    identity: string,
    subject: string,
    now: number,
    within = eventTtlMs,
  ): { name: string; count: number; last: number } {
    const known = this.cache[identity];
    const isRepeated = known !== undefined && now - known.at < within;
    const name = isRepeated ? known.name : this.next(subject, now);
    const count = isRepeated ? (known.count ?? 1) + 1 : 1;
    this.cache[identity] = { name, at: now, count };
    return { name, count, last: isRepeated ? known.at : now };
  }

  /** Whether so many similar messages were recorded recently that this one must go into a combined Event. */
  isFlooded(aggregateKey: string, message: string, now: number): boolean {
    const group = this.cache[aggregateKey];
    const before = group && now - group.at <= similarIntervalMs ? (group.count ?? 0) : 0;
    const messages = before > 0 && this.cache[message] ? before : before + 1;
    this.cache[aggregateKey] = { name: '', at: now, count: Math.min(messages, maxSimilarEvents) };
    return messages > maxSimilarEvents;
  }

  /** Remembers when a component last reported something. A mark is forgotten when such an Event would expire. */
  mark(identity: string, now: number): void {
    this.cache[identity] = { name: '', at: now };
  }

  markedAt(identity: string): number | undefined {
    return this.cache[identity]?.at;
  }

  mayWrite(source: string, now: number): boolean {
    const known = this.cache[source];
    const left = known ? Math.min(burst, (known.count ?? burst) + (now - known.at) / refillIntervalMs) : burst;
    if (left < 1) return false;
    this.cache[source] = { name: '', at: now, count: left - 1 };
    return true;
  }

  /** Generates an Event name. As in Kubernetes, the suffix is the time in nanoseconds as 16 hex digits. */
  private next(subject: string, now: number): string {
    let nanoseconds = BigInt(now) * 1_000_000n;
    const used = this.suffixesAt(now);
    while (used.has(hex(nanoseconds))) nanoseconds += 1013n;
    used.add(hex(nanoseconds));
    return `${subject}.${hex(nanoseconds)}`;
  }

  /** Returns the name suffixes in use at this instant. Only the first call has to search the cache. */
  private suffixesAt(now: number): Set<string> {
    const known = latestSuffixes.get(this.cache);
    if (known?.at === now) return known.suffixes;
    const suffixes = new Set<string>();
    if (!known || known.at > now)
      for (const { name, at } of Object.values(this.cache))
        if (at === now) suffixes.add(name.slice(name.lastIndexOf('.') + 1));
    latestSuffixes.set(this.cache, { at: now, suffixes });
    return suffixes;
  }

  forget(now: number): void {
    for (const identity in this.cache)
      if (now - (this.cache[identity]?.at ?? 0) >= eventTtlMs) delete this.cache[identity];
  }
}

const hex = (n: bigint): string => n.toString(16).padStart(16, '0');

/** Recovers the time of the first occurrence from an Event's name. */
const timeOf = (name: string): number => Number(BigInt(`0x${name.slice(name.lastIndexOf('.') + 1)}`) / 1_000_000n);

/**
 * Records an Event. A repeat increments the existing Event's count, and similar Events are combined from the tenth on.
 */
export function recordEvent(
  { client, now, recorder = new EventRecorder({}) }: { client: Client; now: number; recorder?: EventRecorder },
  component: string,
  event: EventToRecord,
): void {
  if (event.during) {
    recordInSeries({ client, now, recorder }, component, event, event.during);
    return;
  }

  const { involvedObject: subject, type, reason, fieldPath, host } = event;
  const namespace = subject.metadata.namespace ?? 'default';
  const source = [component, host ?? '', subject.kind, subject.metadata.uid, type].join('\u0000');
  const aggregateKey = `${source}\u0000${reason}`;
  const messageKey = `${aggregateKey}\u0000${fieldPath ?? ''}\u0000${event.message}`;
  const isCombined = recorder.isFlooded(aggregateKey, messageKey, now);
  const message = isCombined ? `(combined from similar events): ${event.message}` : event.message;
  const { name, count } = recorder.count(
    isCombined ? `${aggregateKey}\u0000combined` : messageKey,
    subject.metadata.name,
    now,
  );
  if (!recorder.mayWrite(source, now)) return;

  const lastTimestamp = formatTime(now);
  if (count > 1 && tryPatchEvent(client, 'events', name, namespace, { count, lastTimestamp, message })) return;

  client.create('events', {
    apiVersion: 'v1',
    kind: 'Event',
    metadata: { name, namespace },
    involvedObject: referenceTo(subject, fieldPath),
    reason,
    message,
    source: { component, ...(host ? { host } : {}) },
    firstTimestamp: formatTime(timeOf(name)),
    lastTimestamp,
    count,
    type,
    reportingComponent: component,
    reportingInstance: host ?? '',
  });
}

/** Returns false if the Event has expired or was never written. */
function tryPatchEvent(
  client: Client,
  resource: string,
  name: string,
  namespace: string,
  change: Record<string, unknown>,
): boolean {
  try {
    client.patch(resource, name, namespace, change);
    return true;
  } catch (error) {
    if (isReason(error, 'NotFound')) return false;
    throw error;
  }
}

interface RecordingContext {
  client: Client;
  now: number;
  recorder: EventRecorder;
}

/**
 * In events.k8s.io, repeats of the same action and reason on the same object version form a series, regardless of the
 * message.
 */
function recordInSeries(
  { client, now, recorder }: RecordingContext,
  component: string,
  event: EventToRecord,
  { action, on, related }: NonNullable<EventToRecord['during']>,
): void {
  const { involvedObject: subject, type, reason, message, fieldPath } = event;
  const namespace = subject.metadata.namespace ?? 'default';
  const identity = [
    component,
    action,
    subject.kind,
    subject.metadata.uid,
    subject.metadata.resourceVersion ?? '',
    type,
    reason,
    related?.metadata.uid ?? '',
  ].join('\u0000');
  const { name, count, last } = recorder.count(identity, subject.metadata.name, now, seriesTimeoutMs);
  if (count > 2 && Math.floor(now / seriesRefresh) === Math.floor(last / seriesRefresh)) return;

  const series = count > 1 ? { series: { count, lastObservedTime: formatMicroTime(now) } } : {};
  if (count > 1 && tryPatchEvent(client, 'events.events.k8s.io', name, namespace, series)) return;

  client.create('events.events.k8s.io', {
    apiVersion: 'events.k8s.io/v1',
    kind: 'Event',
    metadata: { name, namespace },
    eventTime: formatMicroTime(timeOf(name)),
    ...series,
    reportingController: component,
    reportingInstance: `${component}-${on}`,
    action,
    reason,
    regarding: referenceTo(subject, fieldPath),
    ...(related ? { related: referenceTo(related, undefined) } : {}),
    note: message,
    type,
  });
}
