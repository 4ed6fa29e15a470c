// The watch handler: returns the changes to matching objects since a revision, plus bookmarks if the client allows
// them.

import type { KubeObject } from '../../apimachinery/object.ts';
import { expired } from '../../apimachinery/status.ts';
import { formatGroupVersion, type ResourceDefinition } from '../../apis/resources.ts';
import type { ClientWatchEvent, WatchCursor } from '../../client/index.ts';
import { CompactedError } from '../../etcd/index.ts';
import type { ApiHandlerResult, ResourceContext } from '../context.ts';
import { type ParsedListOptions, parseListOptions, parseResourceVersion } from '../listOptions.ts';
import { buildSelectionPredicate } from '../selectors.ts';
import type { StoredChange } from '../storage.ts';
import { toServed } from './read.ts';

/** Bookmarks are sent about once a minute. */
const bookmarkInterval = 60_000;

function isKeyInScope(resource: ResourceDefinition, key: string, namespace: string | undefined): boolean {
  return key.startsWith(
    namespace === undefined || !resource.namespaced ? resource.prefix : `${resource.prefix}${namespace}/`,
  );
}

/**
 * Converts a change to a watch event. An object that starts or stops matching the selector is reported as ADDED or
 * DELETED.
 */
function toWatchEvent(change: StoredChange, matches: (object: KubeObject) => boolean): ClientWatchEvent | undefined {
  const isIn = change.object !== undefined && matches(change.object);
  const wasIn = change.old !== undefined && matches(change.old);
  if (isIn) return { type: wasIn ? 'MODIFIED' : 'ADDED', object: change.object };
  if (!wasIn) return undefined;
  const removed = change.object
    ? { ...change.old, metadata: { ...change.old?.metadata, resourceVersion: change.object.metadata.resourceVersion } }
    : change.old;
  return { type: 'DELETED', object: removed };
}

function changesSince(context: ResourceContext, revision: number): ClientWatchEvent[] {
  const { resource, info, server } = context;
  const matches = buildSelectionPredicate(context);
  try {
    return server.storage.etcd
      .eventsAfter(revision)
      .filter((event) => isKeyInScope(resource, event.kv.key, info.namespace))
      .flatMap((event) => toWatchEvent(server.storage.changeOf(resource, event), matches) ?? [])
      .map(({ type, object }) => ({ type, object: toServed(resource, object) }));
  } catch (error) {
    if (!(error instanceof CompactedError)) throw error;
    return [
      { type: 'ERROR', object: expired(`too old resource version: ${revision} (${error.compactRevision})`).status },
    ];
  }
}

/** Builds a BOOKMARK event, whose object carries only a resourceVersion and optional annotations. */
function bookmark(
  { resource }: ResourceContext,
  revision: number,
  annotations?: Record<string, string>,
): ClientWatchEvent {
  const metadata = { resourceVersion: String(revision), ...(annotations ? { annotations } : {}) };
  return { type: 'BOOKMARK', object: { kind: resource.kind, apiVersion: formatGroupVersion(resource), metadata } };
}

/** Returns synthetic ADDED events for the objects that exist when the watch starts. */
function initialEvents(context: ResourceContext, options: ParsedListOptions): ClientWatchEvent[] {
  const { resource, info, server } = context;
  const matches = buildSelectionPredicate(context);
  const addedEvents: ClientWatchEvent[] = server.storage
    .list(resource, info.namespace)
    .filter(matches)
    .map((object) => ({ type: 'ADDED', object: toServed(resource, object) }));
  const sendsEndBookmark = options.sendInitialEvents && options.allowWatchBookmarks;
  return sendsEndBookmark
    ? [...addedEvents, bookmark(context, server.storage.etcd.revision, { 'k8s.io/initial-events-end': 'true' })]
    : addedEvents;
}

/**
 * A watch with an unset or "0" resourceVersion starts with the existing objects, unless sendInitialEvents overrides
 * this.
 */
const wantsInitialEvents = ({ sendInitialEvents, resourceVersion }: ParsedListOptions): boolean =>
  sendInitialEvents ?? (resourceVersion === '' || resourceVersion === '0');

export interface WatchPollResult {
  events: ClientWatchEvent[];
  cursor: WatchCursor;
  /** The watch has reached its timeoutSeconds. */
  ended?: boolean;
}

/** Handles the first poll of a watch. */
function startWatch(context: ResourceContext, cursor: WatchCursor, options: ParsedListOptions): WatchPollResult {
  const { revision } = context.server.storage.etcd;
  const from = parseResourceVersion(context, cursor.resourceVersion, 'watch');
  const events = wantsInitialEvents({ ...options, resourceVersion: cursor.resourceVersion })
    ? initialEvents(context, options)
    : from > 0
      ? changesSince(context, from)
      : [];
  // If the requested revision is in the future, the watch waits for it.
  return {
    events,
    cursor: {
      ...cursor,
      resourceVersion: String(Math.max(from, revision)),
      began: context.now,
      bookmarked: context.now,
    },
  };
}

/** Handles a watch sent as a regular request by returning the cursor with which to poll for events. */
export function handleWatch(context: ResourceContext): ApiHandlerResult {
  const { resourceVersion } = parseListOptions(context);
  return { code: 200, body: '', watch: { request: context.request, resourceVersion } };
}

export function watchSince(context: ResourceContext, cursor: WatchCursor): WatchPollResult {
  const options = parseListOptions(context);
  if (cursor.began === undefined) return startWatch(context, cursor, options);

  const { revision } = context.server.storage.etcd;
  const from = Number(cursor.resourceVersion);
  const events = changesSince(context, from);
  const next = { ...cursor, resourceVersion: String(Math.max(from, revision)) };
  const isDue = options.allowWatchBookmarks && context.now - (cursor.bookmarked ?? cursor.began) >= bookmarkInterval;
  if (isDue) {
    events.push(bookmark(context, Number(next.resourceVersion)));
    next.bookmarked = context.now;
  }

  const isOver =
    options.timeoutSeconds !== undefined &&
    options.timeoutSeconds > 0 &&
    context.now - cursor.began >= options.timeoutSeconds * 1000;
  return { events, cursor: next, ...(isOver ? { ended: true } : {}) };
}
