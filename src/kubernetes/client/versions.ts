// Types for recording the versions of selected objects for longer than etcd retains them.

import type { Instant } from '#lib/sim/index.ts';
import { parseSelector } from '../apimachinery/labels.ts';
import type { KubeObject } from '../apimachinery/object.ts';

/** Selects one object by name, or all objects that match a label selector. */
export interface ObjectSelection {
  /** The fully qualified resource name in kubectl's format, such as `pods` or `deployments.apps`. */
  resource: string;
  namespace?: string | undefined;
  name?: string | undefined;
  selector?: string | undefined;
}

/** An object as written, or its last state before deletion. */
export interface ObjectVersion {
  at: Instant;
  resource: string;
  object: KubeObject;
  deleted?: true;
}

/** The recorded history of the selected objects. */
export interface RecordedHistory {
  since: Instant;
  watched: readonly ObjectSelection[];
  /** `begin` holds the objects that existed at `since`, and `later` the subsequent writes in order. */
  begin: readonly ObjectVersion[];
  later: readonly ObjectVersion[];
}

/** Returns a predicate that tests whether an object matches the selection. */
export function buildSelectionMatcher({
  resource,
  namespace,
  name,
  selector: text,
}: ObjectSelection): (of: string, object: KubeObject) => boolean {
  const labels = text === undefined ? undefined : parseSelector(text);
  return (of, { metadata }) =>
    of === resource &&
    (namespace === undefined || metadata.namespace === namespace) &&
    (name === undefined || metadata.name === name) &&
    (labels === undefined || labels.matches(metadata.labels));
}
