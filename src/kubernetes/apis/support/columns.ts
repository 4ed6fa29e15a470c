// Table cell formatters shared by several kinds.
import { humanDuration } from '#lib/go/duration.ts';
import { parseTime } from '#lib/json.ts';
import type { KubeObject, ObjectMeta } from '../../apimachinery/object.ts';

/** Formats the time elapsed since a timestamp, such as `15m`, or `<unknown>` if it is missing. */
export function formatTimeSince(time: string | null | undefined, now: number): string {
  const at = parseTime(time);
  return Number.isNaN(at) ? '<unknown>' : humanDuration(now - at);
}

export const ageOf = (object: { metadata: ObjectMeta }, now: number): string =>
  formatTimeSince(object.metadata.creationTimestamp, now);

/** The cell for a column of type date, which the API server sends as the raw timestamp. */
export const createdAt = (object: KubeObject): string => object.metadata.creationTimestamp ?? '<unknown>';

const accessModeNames: readonly [mode: string, short: string][] = [
  ['ReadWriteOnce', 'RWO'],
  ['ReadOnlyMany', 'ROX'],
  ['ReadWriteMany', 'RWX'],
  ['ReadWriteOncePod', 'RWOP'],
];

/** Formats access modes as `RWO,ROX`, in a fixed order. */
export const formatAccessModes = (modes: readonly string[] | undefined): string =>
  accessModeNames
    .filter(([mode]) => modes?.includes(mode))
    .map(([, short]) => short)
    .join(',');

/** Returns the object's name, followed by `(default)` if one of the annotations is "true". */
export const formatNameWithDefault = (object: KubeObject, ...annotations: string[]): string =>
  annotations.some((annotation) => object.metadata.annotations?.[annotation] === 'true')
    ? `${object.metadata.name} (default)`
    : object.metadata.name;
