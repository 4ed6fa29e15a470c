// Searches for the one small edit that makes a document of a manifest valid.
import { deepEqual, type Json } from '#lib/json.ts';
import { sentence } from '../steps.ts';
import type { Sentence } from '../types.ts';
import { type DocumentChecker, listLinePaths } from './document.ts';

export interface LineEdit {
  /** The index of the first changed line. */
  index: number;
  /** The whole document after the edit. */
  lines: readonly string[];
  text: Sentence;
  /** Of two valid edits, the cheaper one is the more likely. */
  cost: number;
  /** The path that the first line has after a change of indentation. */
  movesTo?: string | undefined;
}

const rewrites: readonly (readonly [key: string, pattern: RegExp, replacement: string])[] = [
  ['colon', /^( *(?:- )?[\w./-]+)(?::(?=\S)| *[=;] *| +(?=[^\s:]))(?=\S)/, '$1: '],
  ['colon', /^( *(?:- )?[\w./-]+);? *$/, '$1:'],
  ['dashSpace', /^( *)-(?=[^\s-])/, '$1- '],
  ['addDash', /^( *) {2}(?=\w)/, '$1- '],
  ['addDash', /^( *)(?=\w)/, '$1- '],
  ['addDash', /: ([\w.-]+) *$/, ': [$1]'],
  ['removeDash', /^( *)- /, '$1  '],
  ['quote', /(: |- )([\d.]+|true|false|yes|no|on|off) *$/i, '$1"$2"'],
  ['unquote', /(: |- )(["'])(\d+|true|false)\2 *$/, '$1$3'],
  ['closeQuote', /(: |- )(["'])([^"']*)$/, '$1$2$3$2'],
];

const indentOf = (line = ''): number => line.search(/[^ ]|$/);

function listRewrites(lines: readonly string[], index: number): LineEdit[] {
  return rewrites.flatMap(([key, pattern, replacement]) => {
    const line = lines[index]?.replace(pattern, replacement) ?? '';
    if (line === lines[index]) return [];
    const text = sentence(`slips.${key}`, { line: line.trim() });
    return [{ index, lines: lines.map((each, i) => (i === index ? line : each)), text, cost: 0 }];
  });
}

/** Shifts the line alone, with a few more lines, with the lines that belong to it, and with its following siblings. */
function listShifts(lines: readonly string[], index: number): LineEdit[] {
  const from = indentOf(lines[index]);
  const countUntil = (isOutside: (line: string) => boolean): number =>
    [...lines.slice(index + 1), undefined].findIndex((line) => !line?.trim() || isOutside(line)) + 1;
  const withSiblings = countUntil((line) => indentOf(line) < from);
  const withChildren = countUntil((line) => indentOf(line.replace(/^( *)- /, '$1  ')) <= from);
  const counts = new Set([1, 2, 3, withChildren, withSiblings].filter((count) => count <= withSiblings));
  const targets = [-4, -3, -2, -1, 1, 2, 3, 4, 6].map((shift) => from + shift).filter((to) => to >= 0);
  return [...counts].flatMap((count) =>
    targets.map((to) => {
      const shifted = lines.map((line, i) =>
        i >= index && i < index + count ? ' '.repeat(to) + line.slice(from) : line,
      );
      const movesTo = listLinePaths(shifted)[index];
      const params = { from, to, count, field: movesTo ?? '' };
      const text = sentence(count > 1 ? 'slips.shiftBlock' : 'slips.shift', params);
      return { index, lines: shifted, text, movesTo, cost: 1 + Math.abs(to - from) + (to % 2) * 4 + count / 100 };
    }),
  );
}

/** A mistake is often noticed a few lines after it. */
export const listEditsNear = (lines: readonly string[], line: number): LineEdit[] =>
  [...lines.keys()]
    .filter((index) => index >= line - 8 && index <= line + 4 && /^\s*[^\s#]/.test(lines[index] ?? ''))
    .flatMap((index) => [...listRewrites(lines, index), ...listShifts(lines, index)]);

/** The parser stops at a line that is indented less than the first one, and a repeated key replaces the earlier one. */
function hasEveryKey(lines: readonly string[], value: Json): boolean {
  const keys = lines.flatMap((line) => /^[ -]*([a-z][\w./-]*):(?: |$)/i.exec(line)?.[1] ?? []);
  const text = JSON.stringify(value).replaceAll('":', ':');
  return keys.every((key) => text.split(`${key}:`).length > keys.filter((each) => each === key).length);
}

/** Returns the object if it is valid, and has lost no content. */
function readValidObject(lines: readonly string[], check: DocumentChecker): Json {
  const { value, isValid } = check(lines);
  return isValid && hasEveryKey(lines, value) ? value : undefined;
}

/** Returns undefined if equally likely edits lead to different objects. */
export function chooseEdit(edits: readonly LineEdit[], check: DocumentChecker): LineEdit | undefined {
  const [best, ...others] = edits
    .map((edit) => ({ edit, object: readValidObject(edit.lines, check) }))
    .filter(({ object }) => object)
    .sort((a, b) => a.edit.cost - b.edit.cost);
  const isAmbiguous = others.some(
    ({ edit, object }) =>
      Math.floor(edit.cost) === Math.floor(best?.edit.cost ?? 0) && !deepEqual(object, best?.object),
  );
  return isAmbiguous ? undefined : best?.edit;
}
