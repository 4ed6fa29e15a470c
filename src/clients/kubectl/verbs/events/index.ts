// kubectl events: lists Events, oldest first.
import { formatEventAge } from '#kubernetes/apis/describe/events.ts';
import type { WatchCursor } from '#kubernetes/client/index.ts';
import { goSort } from '#lib/go/goSort.ts';
import { type Json, parseTime } from '#lib/json.ts';
import type { KubectlCall, KubectlVerb, Program } from '../../call.ts';
import { CommandError, NoResourceMatch } from '../../errors.ts';
import {
  type ColumnWriter,
  columnWriter,
  escapeTerminal,
  type PrinterWrite,
  type ResourcePrinter,
} from '../../printers/index.ts';
import { typedObjectPrinter } from '../../typedObjects.ts';

interface EventsOptions {
  allNamespaces: boolean;
  namespace: string;
  types: readonly string[];
  query: Record<string, string>;
}

/** Builds the field selector for `--for pod/web`, which limits Events to one object. */
function involvedObjectSelector(call: KubectlCall): string {
  const subject = call.flags.string('for');
  if (!subject) return '';

  const [resource = '', name, ...more] = subject.split('/');
  if (name === undefined) throw new CommandError('--for must be in resource/name form');
  if (more.length > 0) throw new CommandError('arguments in resource/name form may not have more than one slash');

  const mapping = call.factory.mapper().find(resource);
  if (!mapping) throw new NoResourceMatch({ resource });

  // An empty name applies no filter.
  if (!name) return '';
  const apiVersion = mapping.group ? `${mapping.group}/${mapping.version}` : mapping.version;
  return `involvedObject.kind=${mapping.kind},involvedObject.apiVersion=${apiVersion},involvedObject.name=${name}`;
}

function optionsOf(call: KubectlCall): EventsOptions {
  const types = call.flags.list('types');
  if (types.some((type) => !/^(normal|warning)$/i.test(type)))
    throw new CommandError('valid --types are Normal or Warning');
  const fieldSelector = involvedObjectSelector(call);
  return {
    allNamespaces: call.flags.bool('all-namespaces'),
    namespace: call.factory.namespace().namespace,
    types,
    query: fieldSelector ? { fieldSelector } : {},
  };
}

/** When the Event was last seen. An Event that is not counted has only `eventTime`. */
const lastSeen = (event: Json): number => {
  const time = event.series?.lastObservedTime ?? event.lastTimestamp ?? event.eventTime;
  return time ? parseTime(time) : Number.NEGATIVE_INFINITY;
};

/** The human-readable Event table. Headers are printed once. */
function eventTable(call: KubectlCall, options: EventsOptions): ResourcePrinter {
  let headers = !call.flags.bool('no-headers');
  const row = (event: Json): string[] => [
    ...(options.allNamespaces ? [event.metadata?.namespace ?? ''] : []),
    formatEventAge(event, call.environment.now()),
    escapeTerminal(event.type ?? ''),
    escapeTerminal(event.reason ?? ''),
    `${event.involvedObject?.kind ?? ''}/${event.involvedObject?.name ?? ''}`,
    escapeTerminal((event.message ?? '').trim()),
  ];
  return {
    print(object, write) {
      if (headers) write(`${options.allNamespaces ? 'NAMESPACE\t' : ''}LAST SEEN\tTYPE\tREASON\tOBJECT\tMESSAGE\n`);
      headers = false;
      for (const event of object.items ?? [object]) write(`${row(event).join('\t')}\n`);
    },
  };
}

const isWanted = (event: Json, { types }: EventsOptions): boolean =>
  types.length === 0 || types.some((type) => type.toLowerCase() === String(event.type).toLowerCase());
const pathOf = ({ allNamespaces, namespace }: EventsOptions): string =>
  allNamespaces ? '/api/v1/events' : `/api/v1/namespaces/${namespace}/events`;

interface Output {
  printer: ResourcePrinter;
  write: PrinterWrite;
  columns: ColumnWriter | undefined;
}

function outputOf(call: KubectlCall, options: EventsOptions): Output {
  const human = call.flags.string('output') === '';
  const stdout: PrinterWrite = (text) => call.environment.stdout(text);
  const columns = human ? columnWriter(stdout) : undefined;
  return {
    printer: human ? eventTable(call, options) : typedObjectPrinter(call),
    write: columns ? columns.write : stdout,
    columns,
  };
}

/** Puts `kind` and `apiVersion` first, as in a typed Event. */
const withTypeMeta = (event: Json): Json => ({ kind: 'Event', apiVersion: 'v1', ...event });

function list(call: KubectlCall, options: EventsOptions): number {
  const body = call.factory.request('GET', pathOf(options), { query: options.query });
  const items = goSort(
    (body.items as Json[]).filter((event) => isWanted(event, options)),
    (a, b) => lastSeen(a) < lastSeen(b),
  );
  if (items.length === 0) {
    call.printError(options.allNamespaces ? 'No events found.' : `No events found in ${options.namespace} namespace.`);
    return 0;
  }

  // Upstream's name printer rejects a typed list and the error is ignored, so there is no output.
  if (call.flags.string('output') === 'name') return 0;
  const { printer, write, columns } = outputOf(call, options);
  printer.print({ kind: 'EventList', apiVersion: 'v1', metadata: {}, items: items.map(withTypeMeta) }, write);
  columns?.flush();
  return 0;
}

function* follow(call: KubectlCall, options: EventsOptions): Program<never> {
  const { printer, write, columns } = outputOf(call, options);
  const show = (event: Json): void => {
    if (!isWanted(event, options)) return;
    printer.print(withTypeMeta(event), write);
    columns?.flush();
  };
  const body = call.factory.request('GET', pathOf(options), { query: options.query });
  body.items.forEach(show);

  const resourceVersion: string = body.metadata.resourceVersion;
  const request = call.factory.prepare('GET', pathOf(options), {
    query: { ...options.query, watch: 'true', resourceVersion },
  });
  let cursor: WatchCursor = { request, resourceVersion };
  for (;;) {
    yield { for: 'change' };
    const { events, cursor: next } = call.factory.transport().poll(cursor);
    cursor = next;
    for (const { type, object } of events) {
      if (type === 'ERROR') throw new CommandError(object?.message ?? 'the watch ended');
      if (type === 'ADDED' || type === 'MODIFIED') show(object);
    }
  }
}

function* run(call: KubectlCall): Program<number> {
  const options = optionsOf(call);
  return call.flags.bool('watch') ? yield* follow(call, options) : list(call, options);
}

export const events: KubectlVerb = { command: 'events', asksFirst: 'namespace', run };
