// Masks the values that a cluster generates, so that tests do not fail when an unrelated change shifts them.
import { expect } from 'vitest';

/** A pattern matches only the value. Its surroundings are in lookarounds. */
const identifiers: Readonly<Record<string, RegExp>> = {
  uid: /[0-9a-f]{8}[-_][0-9a-f]{4}[-_][0-9a-f]{4}[-_][0-9a-f]{4}(?:[-_][0-9a-f]{12})?/g,
  id: /\b[0-9a-f]{12,64}\b/g,
  suffix: /(?<=[a-z0-9]-)(?!https)[bcdfghjklmnpqrstvwxz2456789]{5}\b|(?<=bootstrap-token-)\w{6}|(?<=dryrun)\d+/g,
  // The addresses of the API server and the DNS server are fixed.
  ip: /\b10\.96\.(?!0\.10?\b)\d+\.\d+/g,
  port: /(?<=(?:\.\d+|>|node\d+)[.:])[3-6]\d{4}\b|(?<=:)3[0-2]\d{3}(?=\/[TU])/g,
  seq: /(?<=\b(?:seq|ack|val|ecr) )\d{6,}|(?<=\.(?:53|domain): )\d+(?=\+)/g,
};

const measurements: Readonly<Record<string, RegExp>> = {
  revision: /(?<=\b(?:[Rr]evision|rev|resourceVersion)"? ?[:=]? ?"?)\d+/g,
  usage: /(?<=was using |available: )\d+Ki/g,
  duration: /(?<=healthy after )[\d.]+m?s/g,
};

/**
 * Replaces generated values with placeholders. Identifiers are numbered, as in `<port1>`, so that the output still
 * shows which of them are equal. A line with a placeholder loses its column padding.
 */
export function maskIncidental(text: string): string {
  let masked = text;
  for (const [name, pattern] of Object.entries(identifiers)) {
    const values = [...new Set(masked.match(pattern))];
    masked = masked.replace(pattern, (value) => `<${name}${values.indexOf(value) + 1}>`);
  }
  for (const [name, pattern] of Object.entries(measurements)) masked = masked.replace(pattern, `<${name}>`);
  return masked.replace(/^.*<[a-z]+\d+>.*$/gm, (line) => line.replace(/(?<=\S) {2,}/g, '  '));
}

/** `numbers` are global patterns for further numbers that are incidental in this output. They become `<n>`. */
export const expectMasked = (text: string, ...numbers: RegExp[]) =>
  expect(numbers.reduce((masked, pattern) => masked.replace(pattern, '<n>'), maskIncidental(text)));

/**
 * Masks Pod names and revisions in the components view without changing the width of a line. The generated suffix of
 * the first Pod becomes `AAAAA`, that of the second `BBBBB`, and so on.
 */
export function maskDiagram(frame: string): string {
  const suffix = /\b(?!https|\d{5})[bcdfghjklmnpqrstvwxz2456789]{5}\b/g;
  const suffixes = [...new Set(frame.match(suffix))];
  const hide = (value: string): string => '#'.repeat(value.length);
  return frame
    .replace(suffix, (value) => String.fromCharCode(65 + suffixes.indexOf(value)).repeat(value.length))
    .replace(/(?<=-)[bcdfghjklmnpqrstvwxz2456789]{8,10}\b|(?<=-…-)[a-z0-9]+(?=…)/g, hide)
    .replace(/(?<=revision |^[ >]+\d+ +)\d+(?=[ …]|$)/gm, hide);
}
