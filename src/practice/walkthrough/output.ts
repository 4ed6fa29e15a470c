// Selects the lines and columns of a command's output that a walkthrough shows.
import { RE2JS } from 're2js';
import { tryOr } from '#lib/errors.ts';
import { depthOf } from './editDiff.ts';

type Range = [start: number, end: number];

export const omission = '…';

/** Without a pattern, more lines than this are cut. */
export const maxPlainLines = 8;

/** A wider table loses the columns that say little. This fits a terminal with 80 columns. */
const comfortableWidth = 75;

/** Returns undefined if the line does not match, and otherwise what the groups captured. */
function findGroups(patterns: readonly RE2JS[], line: string): Range[] | undefined {
  let ranges: Range[] | undefined;
  for (const pattern of patterns)
    for (const matcher = pattern.matcher(line); matcher.find();) {
      ranges ??= [];
      for (let i = 1; i <= pattern.groupCount(); i++)
        if (matcher.end(i) > matcher.start(i)) ranges.push([matcher.start(i), matcher.end(i)]);
    }
  return ranges?.sort((a, b) => a[0] - b[0]);
}

/** Returns the columns if the first line is a header in capital letters, and the other lines are aligned with it. */
function findColumns([header = '', ...rows]: readonly string[]): Range[] | undefined {
  if (!/^[A-Z][^ ]*( \S+)* {2,}[A-Z]/.test(header) || /[a-z]/.test(header.replace(/\(\w+\)/g, ''))) return undefined;
  const starts = [...header.matchAll(/(?<=^| {2})\S/g)].map(({ index }) => index);
  if (!rows.every((row) => starts.every((start) => (row[start - 1] ?? ' ') === ' '))) return undefined;
  return starts.map((start, i) => [start, starts[i + 1] ?? Number.POSITIVE_INFINITY]);
}

/** The mark for omitted columns is left out if it would make the header too wide. */
function formatTable(columns: readonly string[][], isCut: boolean): string[] {
  const widths = columns.map((cells) => Math.max(...cells.map(({ length }) => length)));
  const rows = (columns[0] ?? []).map((_, y) =>
    columns.map((cells, x) => (cells[y] ?? '').padEnd(widths[x] ?? 0)).join('   '),
  );
  const mark = (header: string): string => (isCut && header.length + 4 <= comfortableWidth ? `   ${omission}` : '');
  return rows.map((row, y) => (y === 0 ? row + mark(row) : row).trimEnd());
}

function selectTable(lines: readonly string[], columns: readonly Range[], patterns: readonly RE2JS[]): string[] {
  const matches = lines.map((line) => findGroups(patterns, line));
  const hasMatchingRow = matches.slice(1).some(Boolean);
  const rows = lines.filter((_, y) => y === 0 || matches[y] || !hasMatchingRow);
  const groups = matches.flatMap((ranges) => ranges ?? []);
  const cellsOf = ([start, end]: Range): string[] => rows.map((row) => row.slice(start, end).trim());
  const isCaptured = ([start, end]: Range): boolean => groups.some(([from, to]) => from < end && to > start);
  const saysLittle = ([title, ...cells]: string[]): boolean =>
    /^(AGE|CREATED|UPDATED|POD ID|IMAGE)$/.test(title ?? '') || cells.every((cell) => /^(<none>|<unset>|)$/.test(cell));
  const all = columns.map(cellsOf);
  const isWide = formatTable(all, false).some(({ length }) => length > comfortableWidth);
  const kept =
    groups.length > 0
      ? columns
          .filter((column, x) => x === 0 || isCaptured(column))
          .map(cellsOf)
          .filter((cells) => cells[0] !== 'NOMINATED NODE' || !saysLittle(cells))
      : all.filter((cells) => !isWide || rows.length === 1 || !saysLittle(cells));
  return formatTable(kept, kept.length < all.length);
}

/** Of a longer line, only the text around the match is shown. */
const maxLineLength = 140;

/** The text around a match may be longer than that, so that it can be a whole message. */
const maxExcerptLength = 180;

/** From the best place to cut a line to the worst: between columns or sentences or after a klog header, clauses, words. */
const separators = [/(?<=\S) {2,}|(?<=\.|\.go:\d+\]) /g, /(?<=[,:;]) /g, / /g];

/** Returns the message that contains the match, or else as many of its clauses or words as fit. */
function findSurroundings(patterns: readonly RE2JS[], line: string): Range[] {
  const matcher = patterns.map((pattern) => pattern.matcher(line)).find((each) => each.find());
  if (!matcher || line.length <= maxLineLength) return [];
  let start = 0;
  let end = line.length;
  for (const [level, separator] of separators.entries()) {
    const gaps = [...line.matchAll(separator)].filter(({ index }) => index > start && index < end);
    const starts = gaps.map((gap) => gap.index + gap[0].length).filter((at) => at <= matcher.start());
    const ends = gaps.map(({ index }) => index).filter((at) => at >= matcher.end());
    while (starts.length + ends.length > 0 && (level === 0 || end - start > maxExcerptLength)) {
      const cutsStart = starts.length > 0 && (ends.length === 0 || matcher.start() - start > end - matcher.end());
      if (cutsStart) start = starts.shift() ?? start;
      else end = ends.pop() ?? end;
    }
  }
  return [[start, end]];
}

/** What is shown of the line with this index. */
interface Excerpt {
  index: number;
  text: string;
}

/** Logs and Events repeat their messages with other times. Only the last of each is kept. */
function removeRepetitions(excerpts: readonly Excerpt[], lines: readonly string[]): Excerpt[] {
  const keys = excerpts.map(({ index, text }) => {
    const line = lines[index] ?? '';
    if (/\d\d:\d\d:\d\d|^\[[A-Z]+\] /.test(line)) return text.replace(/\d+/g, '');
    return /\S.{60}/.test(line) ? text : index;
  });
  return excerpts.filter((_, i) => keys.lastIndexOf(keys[i] ?? i) === i);
}

/** Marks a gap that contains the parent of the next line, which would otherwise seem to belong to the line before it. */
function markGaps(excerpts: readonly Excerpt[], lines: readonly string[]): string[] {
  return excerpts.flatMap(({ index, text }, i) => {
    const gap = lines.slice((excerpts[i - 1]?.index ?? index) + 1, index);
    const hidesParent = gap.some((line) => line === '---' || depthOf(line) < depthOf(text));
    return hidesParent ? [' '.repeat(text.search(/\S/)) + omission, text] : [text];
  });
}

function excerptLine(line: string, groups: readonly Range[]): string {
  if (groups.length === 0) return line;
  const gap = (from: number, to?: number): string => (/\S/.test(line.slice(from, to)) ? ` ${omission} ` : ' ');
  const parts = groups.map(([start, end], i) => gap(groups[i - 1]?.[1] ?? 0, start) + line.slice(start, end));
  return (parts.join('') + gap(groups.at(-1)?.[1] ?? 0)).trim();
}

function removeIndent(lines: readonly string[]): string[] {
  const indent = Math.min(...lines.filter(Boolean).map((line) => line.search(/\S/)));
  return lines.map((line) => line.slice(indent));
}

/** helm separates its cells with tabs, and their padding does not always align them. */
function alignTabbedTable(lines: readonly string[]): readonly string[] {
  if (!/^[A-Z][A-Z ]*(\t[A-Z][A-Z ]*)+$/.test(lines[0] ?? '')) return lines;
  const rows = lines.map((line) => line.split('\t'));
  return formatTable(
    (rows[0] ?? []).map((_, x) => rows.map((cells) => cells[x]?.trim() ?? '')),
    false,
  );
}

function expandTabs(line: string): string {
  let text = '';
  for (const [i, part] of line.split('\t').entries()) text += (i === 0 ? '' : ' '.repeat(8 - (text.length % 8))) + part;
  return text.trimEnd();
}

const compile = (pattern: string): RE2JS[] => tryOr(() => [RE2JS.compile(pattern)], []);

/**
 * Keeps the lines that match a pattern, and the header of a table. A pattern's groups select columns of a table, or parts
 * of another line. `unmatched` has the patterns that are invalid or match nothing.
 */
export function selectOutput(text: string, sources: readonly string[]): { lines: string[]; unmatched: string[] } {
  const all = alignTabbedTable(text.split('\n')).map(expandTabs).filter(Boolean);
  const patterns = sources.flatMap(compile);
  const unmatched = sources.filter((source) => !all.some((line) => findGroups(compile(source), line)));
  const columns = findColumns(all);
  const excerpts = all.flatMap((line, index) => {
    const groups = patterns.length === 0 ? [] : findGroups(patterns, line);
    return groups
      ? [{ index, text: excerptLine(line, groups.length > 0 ? groups : findSurroundings(patterns, line)) }]
      : [];
  });
  const lines = columns
    ? selectTable(all, columns, patterns)
    : removeIndent(markGaps(patterns.length > 0 ? removeRepetitions(excerpts, all) : excerpts, all));
  const isCut = patterns.length === 0 && lines.length > maxPlainLines;
  return { lines: isCut ? [...lines.slice(0, maxPlainLines), omission] : lines, unmatched };
}
