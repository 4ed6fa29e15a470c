// kubectl get -w: prints the current objects, then every change until the user interrupts. Mirrors GetOptions.watch.

import type { ClientWatchEvent, WatchCursor } from '#kubernetes/client/index.ts';
import type { Json } from '#lib/json.ts';
import type { KubectlCall, Program } from '../../call.ts';
import { CommandError } from '../../errors.ts';
import { buildResourcePath } from '../../factory.ts';
import { columnWriter, type ResourcePrinter } from '../../printers/index.ts';
import { streamDeadline } from '../../requestTimeout.ts';
import type { ResourceInfo, ResourceResult } from '../../resources/index.ts';
import { hasMultipleKinds } from './human.ts';
import type { GetOptions } from './options.ts';
import { createGetPrinter } from './printing.ts';

const unsupportedWatchMessage = 'watch is only supported on individual resources and resource collections';

/** Builds a watch that starts where the list ended. */
function cursorOf(call: KubectlCall, options: GetOptions, info: ResourceInfo): WatchCursor {
  const { namespace } = info;
  // A single object's resourceVersion may predate the server's watch history, so watch from the current state.
  const resourceVersion = info.name ? '0' : (info.object?.metadata?.resourceVersion ?? '');
  const fieldSelector = info.name ? `metadata.name=${info.name}` : options.fieldSelector;
  const query: Record<string, string> = { watch: 'true', resourceVersion };
  if (fieldSelector) query.fieldSelector = fieldSelector;
  if (options.labelSelector) query.labelSelector = options.labelSelector;

  const accept = options.human && options.serverPrint ? 'table' : 'json';
  const request = call.factory.prepare(
    'GET',
    buildResourcePath(info.mapping, options.allNamespaces ? undefined : namespace || undefined),
    { query, headers: { accept } },
  );
  return { request, resourceVersion };
}

function watchError(event: ClientWatchEvent): CommandError {
  return new CommandError(
    `unable to decode an event from the watch stream: ${event.object?.message ?? 'the stream ended'}`,
  );
}

/** The value to print for a watch event: the object, or the whole event with --output-watch-events. */
const shownAs = (options: GetOptions, type: string, object: Json): Json =>
  options.outputWatchEvents ? { type, object } : object;

function* follow(
  call: KubectlCall,
  options: GetOptions,
  cursor: WatchCursor,
  print: (object: Json) => void,
): Program<number> {
  const end = streamDeadline(call);
  let at = cursor;
  // A watch from resourceVersion 0 first delivers the current object, which is already printed or not wanted.
  let isFirst = cursor.resourceVersion === '0';
  for (;;) {
    const { events, cursor: next } = call.factory.transport().poll(at);
    at = next;
    for (const event of events) {
      if (event.type === 'ERROR') throw watchError(event);
      if (event.type !== 'BOOKMARK' && !isFirst) print(shownAs(options, event.type, event.object));
      isFirst = false;
    }
    if (end !== undefined && call.environment.now() >= end) return 0;
    yield { for: 'change', ...(end === undefined ? {} : { until: end }) };
  }
}

/** Lists that are not Tables are printed item by item, to match the changes that follow. */
const itemsToPrint = (object: Json): Json[] => (Array.isArray(object?.items) ? object.items : [object]);

export function* watchResources(call: KubectlCall, options: GetOptions, result: ResourceResult): Program<number> {
  const infos = result.infos();
  if (hasMultipleKinds(infos)) throw new CommandError(`${unsupportedWatchMessage} - more than 1 resource was found`);

  const info = infos[0];
  if (!info) throw new CommandError(unsupportedWatchMessage);

  const printer: ResourcePrinter = createGetPrinter(call, options, {
    mapping: info.mapping,
    withNamespace: options.allNamespaces,
  });
  const columns = options.human ? columnWriter((text) => call.environment.stdout(text)) : undefined;
  const print = (object: Json): void => {
    printer.print(object, columns ? columns.write : (text) => call.environment.stdout(text));
    columns?.flush();
  };
  if (!options.watchOnly) {
    const objects = infos
      .flatMap(({ object }) => itemsToPrint(object))
      .map((object) => shownAs(options, 'ADDED', object));
    for (const object of objects)
      printer.print(object, columns ? columns.write : (text) => call.environment.stdout(text));
    columns?.flush();
  }

  if (infos.length > 1) throw new CommandError(unsupportedWatchMessage);
  return yield* follow(call, options, cursorOf(call, options, info), print);
}
