// Event: a component's report about an object.
import type { Json } from '#lib/json.ts';
import type { Kind, TableRowCell } from '../../kind.ts';
import { formatTimeSince } from '../../support/columns.ts';
import type { Event } from '../../types.ts';
import { validateEvent } from './validation.ts';

/** Events from the events.k8s.io API and from newer clients have a reporting controller instead of a source. */
const sourceText = ({ source, reportingComponent, reportingInstance }: Event): string => {
  const component = source?.component || reportingComponent || '';
  const host = source?.host || reportingInstance || '';
  return host ? `${component}, ${host}` : component;
};

/** Returns first seen, last seen and count, using the series if there is one. */
function times(event: Event, now: number): { first: string; last: string; count: number } {
  const firstTime = event.firstTimestamp ?? event.eventTime;
  const first = formatTimeSince(firstTime, now);
  if (event.series)
    return { first, last: formatTimeSince(event.series.lastObservedTime, now), count: event.series.count ?? 0 };
  return {
    first,
    last: event.lastTimestamp ? formatTimeSince(event.lastTimestamp, now) : first,
    count: event.count || 1,
  };
}

export function eventRow(event: Event, now: number): TableRowCell[] {
  const { first, last, count } = times(event, now);
  const { kind = '', name = '', fieldPath = '' } = event.involvedObject ?? {};
  const target = name ? `${kind.toLowerCase()}/${name}` : kind.toLowerCase();
  return [
    last,
    event.type ?? '',
    event.reason ?? '',
    target,
    fieldPath,
    sourceText(event),
    (event.message ?? '').trim(),
    first,
    count,
    event.metadata.name,
  ];
}

const involved =
  (field: string) =>
  (event: Json): string =>
    event.involvedObject?.[field] ?? '';

export const eventFields: Kind['selectableFields'] = {
  'involvedObject.kind': involved('kind'),
  'involvedObject.namespace': involved('namespace'),
  'involvedObject.name': involved('name'),
  'involvedObject.uid': involved('uid'),
  'involvedObject.apiVersion': involved('apiVersion'),
  'involvedObject.resourceVersion': involved('resourceVersion'),
  'involvedObject.fieldPath': involved('fieldPath'),
  reason: (event) => event.reason ?? '',
  reportingComponent: (event) => event.reportingComponent ?? '',
  source: (event) => event.source?.component || event.reportingComponent || '',
  type: (event) => event.type ?? '',
};

export const event: Kind<Event> = {
  resource: 'events',
  validate: validateEvent,
  row: (object, { now }) => eventRow(object, now),
  selectableFields: eventFields,
};
