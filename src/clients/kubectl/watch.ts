// Watches a single object: its current state, then every change, until a condition is met. Mirrors
// watchtools.UntilWithSync.

import type { WatchCursor } from '#kubernetes/client/index.ts';
import type { Json } from '#lib/json.ts';
import type { KubectlCall, Program } from './call.ts';
import { CommandError } from './errors.ts';
import { buildResourcePath } from './factory.ts';
import type { ResourceInfo } from './resources/index.ts';

/**
 * Calls `isDone` with the object (undefined if it was deleted) until it returns true. Returns false if the deadline
 * `end` is reached first.
 */
export function* watchNamed(
  { factory, environment }: KubectlCall,
  info: Pick<ResourceInfo, 'mapping' | 'namespace' | 'name'>,
  isDone: (object: Json | undefined) => boolean,
  end?: number,
): Program<boolean> {
  const path = buildResourcePath(info.mapping, info.namespace || undefined);
  const fieldSelector = `metadata.name=${info.name}`;
  const list = factory.request('GET', path, { query: { fieldSelector } });
  const { resourceVersion } = list.metadata;
  const [object] = list.items;
  if (
    object &&
    isDone({
      apiVersion: info.mapping.group ? `${info.mapping.group}/${info.mapping.version}` : info.mapping.version,
      kind: info.mapping.kind,
      ...object,
    })
  )
    return true;

  let cursor: WatchCursor = {
    request: factory.prepare('GET', path, { query: { watch: 'true', resourceVersion, fieldSelector } }),
    resourceVersion,
  };
  for (;;) {
    const response = factory.transport().poll(cursor);
    cursor = response.cursor;
    for (const event of response.events) {
      if (event.type === 'ERROR')
        throw new CommandError(`an error on the server: ${event.object?.message ?? 'the stream ended'}`);
      if (event.type !== 'BOOKMARK' && isDone(event.type === 'DELETED' ? undefined : event.object)) return true;
    }
    if (end !== undefined && environment.now() >= end) return false;
    yield { for: 'change', ...(end === undefined ? {} : { until: end }) };
  }
}
