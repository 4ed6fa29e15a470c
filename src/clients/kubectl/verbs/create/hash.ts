// The content hash that --append-hash and kustomize add to a name, so that changed data yields a new object.

import { createHash } from 'node:crypto';
import { toCanonicalJson } from '#lib/formats/canonicalJson.ts';
import { escapeJsonForHtml } from '#lib/go/json.ts';
import type { Json } from '#lib/json.ts';

/** Replaces the hex digits that are or resemble vowels, so that the hash cannot spell words. */
const replaced: Readonly<Record<string, string>> = { 0: 'g', 1: 'h', 3: 'k', a: 'm', e: 't' };

function encodeHex(hex: string): string {
  return [...hex.slice(0, 10)].map((digit) => replaced[digit] ?? digit).join('');
}

const hashOf = (value: Json): string =>
  encodeHex(
    createHash('sha256')
      .update(escapeJsonForHtml(toCanonicalJson(value)))
      .digest('hex'),
  );

export function configMapHash({ metadata, data, binaryData, immutable }: Json): string {
  return hashOf({
    kind: 'ConfigMap',
    name: metadata.name,
    data: data ?? '',
    ...(binaryData ? { binaryData } : {}),
    ...(immutable === undefined ? {} : { immutable }),
  });
}

export function secretHash({ metadata, data, stringData, type, immutable }: Json): string {
  return hashOf({
    kind: 'Secret',
    type: type ?? '',
    name: metadata.name,
    data: data ?? '',
    ...(stringData ? { stringData } : {}),
    ...(immutable === undefined ? {} : { immutable }),
  });
}
