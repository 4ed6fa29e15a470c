// The Events section of `kubectl describe`.

import { parseTime } from '#lib/json.ts';
import { escapeFieldValue } from '../../apimachinery/fields.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import { formatTimeSince } from '../support/columns.ts';
import type { Event } from '../types.ts';
import type { DescribeContext, DescribeReader, Describer, EventReference } from './contract.ts';
import type { DescribeWriter } from './describeWriter.ts';

/** Searches the object's namespace, or all namespaces for a cluster-scoped object. */
function listEventsFor(reader: DescribeReader, { name, namespace, kind, uid }: EventReference): Event[] {
  const terms = { name, namespace: namespace ?? '', ...(kind ? { kind } : {}), ...(uid ? { uid } : {}) };
  const fieldSelector = Object.entries(terms)
    .map(([field, value]) => `involvedObject.${field}=${escapeFieldValue(value)}`)
    .join(',');
  return reader.list('events', { namespace, fieldSelector });
}

function searchEvents(reader: DescribeReader, references: readonly EventReference[], isNeeded: boolean): Event[] {
  try {
    return references.flatMap((reference) => listEventsFor(reader, reference));
  } catch (error) {
    if (isNeeded) throw error;
    return [];
  }
}

export function formatEventAge(event: Event, now: number): string {
  const first = formatTimeSince(event.eventTime || event.firstTimestamp, now);
  if (event.series)
    return `${formatTimeSince(event.series.lastObservedTime, now)} (x${event.series.count ?? 0} over ${first})`;
  return (event.count ?? 0) > 1
    ? `${formatTimeSince(event.lastTimestamp, now)} (x${event.count} over ${first})`
    : first;
}

function formatEventMessage({ message = '', involvedObject }: Event): string {
  const text = message.trim();
  return involvedObject?.fieldPath ? `${involvedObject.fieldPath}: ${text}` : text;
}

const lastSeen = (event: Event): number =>
  event.lastTimestamp ? parseTime(event.lastTimestamp) : Number.NEGATIVE_INFINITY;

export const toEventReference = ({ kind, metadata }: KubeObject): EventReference => ({
  name: metadata.name,
  namespace: metadata.namespace,
  kind,
  uid: metadata.uid,
});

/** Writes the object's Events, oldest first. */
export function writeEvents(
  out: DescribeWriter,
  describer: Pick<Describer, 'events' | 'needsEvents'>,
  object: KubeObject,
  { reader, now, showEvents }: DescribeContext,
): void {
  if (!showEvents || describer.events === 'none') return;
  const references = describer.events ? describer.events(object) : [toEventReference(object)];
  const events = searchEvents(reader, references, describer.needsEvents ?? false);
  if (events.length === 0) {
    out.field('Events', '<none>');
    return;
  }

  out.settle();
  out.heading('Events');
  out.row(1, 'Type', 'Reason', 'Age', 'From', 'Message');
  out.row(1, '----', '------', '----', '----', '-------');
  for (const event of events.sort((a, b) => lastSeen(a) - lastSeen(b))) {
    out.row(
      1,
      event.type ?? '',
      event.reason ?? '',
      formatEventAge(event, now),
      event.source?.component || event.reportingComponent || '',
      formatEventMessage(event),
    );
  }
}
