// Records every version of the objects whose history a lab checks, with timestamps, independently of etcd compaction.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import {
  buildSelectionMatcher,
  type ObjectChange,
  type ObjectSelection,
  type ObjectVersion,
  type RecordedHistory,
} from '#kubernetes/client/index.ts';
import type { Instant } from '#lib/sim/index.ts';

/** The recording as stored in the cluster state. */
export interface HistoryRecording extends RecordedHistory {
  later: ObjectVersion[];
}

/** Drops managedFields, which checks never read and which make up half of an object's size. */
function withoutManagedFields({ metadata, ...rest }: KubeObject): KubeObject {
  const { managedFields: _, ...kept } = metadata;
  return { ...rest, metadata: kept };
}

export function startRecording(
  watched: readonly ObjectSelection[],
  since: Instant,
  list: (resource: string) => readonly KubeObject[],
): HistoryRecording {
  const selects = watched.map(buildSelectionMatcher);
  const begin = [...new Set(watched.map(({ resource }) => resource))].flatMap((resource) =>
    list(resource)
      .filter((object) => selects.some((each) => each(resource, object)))
      .map((object): ObjectVersion => ({ at: since, resource, object: withoutManagedFields(object) })),
  );
  return { since, watched, begin, later: [] };
}

/** Records a change. An object that stops matching is recorded one last time, so that its departure is visible. */
export function recordObjectChange(
  { watched, later }: HistoryRecording,
  at: Instant,
  resource: string,
  { type, object, old }: ObjectChange,
): void {
  const selects = watched.filter((each) => each.resource === resource).map(buildSelectionMatcher);
  if (!selects.some((each) => each(resource, object) || (old !== undefined && each(resource, old)))) return;
  later.push({ at, resource, object: withoutManagedFields(object), ...(type === 'DELETED' ? { deleted: true } : {}) });
}
