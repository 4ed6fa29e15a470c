// Stores what a check that compares sets needs from the start of the lab. Every command reads the saved attempt, and
// only grading reads a baseline, so it is compressed.
import { gunzipSync, gzipSync } from 'node:zlib';
import { getOwn } from '#lib/json.ts';
import type { LabSnapshot } from '../snapshot.ts';

export const packBaseline = (value: object): string => gzipSync(JSON.stringify(value)).toString('base64');

/** Returns undefined for an attempt that started before the check recorded a baseline. */
export function unpackBaseline<Baseline>({ baselines }: LabSnapshot, id: string): Baseline | undefined {
  const packed = getOwn(baselines, id);
  return packed === undefined ? undefined : JSON.parse(gunzipSync(Buffer.from(packed, 'base64')).toString());
}
