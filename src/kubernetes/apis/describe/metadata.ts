// Shared helpers that print names, labels, annotations and timestamps for `kubectl describe`.
import { byCodePoint } from '#lib/go/goFormat.ts';
import { parseTime } from '#lib/json.ts';
import type { Labels } from '../../apimachinery/labels.ts';
import { controllerOf, type KubeObject } from '../../apimachinery/object.ts';
import type { DescribeWriter } from './describeWriter.ts';

export const sortedKeys = (map: object | undefined): string[] => Object.keys(map ?? {}).sort(byCodePoint);

/** Returns the entries as `key=value` strings, sorted by key. */
export const formatSortedPairs = (map: Labels | undefined): string[] =>
  sortedKeys(map).map((key) => `${key}=${map?.[key]}`);

export const writeLabels = (out: DescribeWriter, labels: Labels | undefined, label = 'Labels', before = ''): void =>
  out.fields(label, formatSortedPairs(labels), before);

const maxAnnotationLength = 140;
const skipped = new Set(['kubectl.kubernetes.io/last-applied-configuration']);

/** Truncates to `limit` bytes and appends `...` if the string is longer. */
export function truncateToBytes(text: string, limit: number): string {
  const bytes = Buffer.from(text);
  return bytes.length > limit ? `${bytes.subarray(0, limit).toString()}...` : text;
}

function formatAnnotation(key: string, text: string): string {
  const value = text.replace(/\n$/, '');
  if (Buffer.byteLength(key) + Buffer.byteLength(value) + 2 <= maxAnnotationLength && !value.includes('\n'))
    return `${key}: ${value}`;
  return [`${key}:`, ...value.split('\n').map((line) => `\t  ${truncateToBytes(line, maxAnnotationLength - 2)}`)].join(
    '\n',
  );
}

/** Writes all annotations except last-applied-configuration. Long or multiline values go below their keys. */
export function writeAnnotations(out: DescribeWriter, annotations: Labels | undefined, label = 'Annotations'): void {
  const keys = sortedKeys(annotations).filter((key) => !skipped.has(key));
  out.fields(
    label,
    keys.map((key) => formatAnnotation(key, annotations![key]!)),
  );
}

/** Writes the Name and Namespace fields. */
export function writeName(out: DescribeWriter, { metadata }: KubeObject): void {
  out.field('Name', metadata.name);
  out.field('Namespace', metadata.namespace ?? '');
}

export function writeLabelsAndAnnotations(out: DescribeWriter, { metadata }: KubeObject): void {
  writeLabels(out, metadata.labels);
  writeAnnotations(out, metadata.annotations);
}

/** Writes `Controlled By: ReplicaSet/web-abc` if the object has a controller. */
export function writeController(out: DescribeWriter, object: KubeObject): void {
  const controller = controllerOf(object);
  if (controller) out.field('Controlled By', `${controller.kind}/${controller.name}`);
}

/** Formats a timestamp like Go's Time.String: `2026-11-21 01:31:40 +0000 UTC`. */
export function formatGoTimestamp(time: string | null | undefined): string {
  const at = parseTime(time);
  if (Number.isNaN(at)) return '0001-01-01 00:00:00 +0000 UTC';
  const iso = new Date(at).toISOString();
  return `${iso.slice(0, 10)} ${iso.slice(11, 19)} +0000 UTC`;
}

export const formatTrueFalse = (value: boolean | undefined): string => (value ? 'True' : 'False');
export const orUnset = (value: string | number | boolean | null | undefined): string =>
  value === undefined || value === null ? '<unset>' : String(value);
export const orNone = (text: string | undefined): string => text || '<none>';
