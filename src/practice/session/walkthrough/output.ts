// Selects the lines and columns of a command's output that a walkthrough shows.
import { RE2JS } from 're2js';

type Range = [start: number, end: number];

const omission = '…';

/** Without a pattern, more lines than this are cut. */
export const maxPlainLines = 8;

/** A wider table loses the columns that say little. This fits a terminal with 80 columns. */
const comfortableWidth = 75;

/** Returns undefined if the line does not match, and otherwise what the groups captured. */
function findGroups(patterns: readonly RE2JS[], line: string): Range[] | undefined {
  let ranges: Range[] | undefined;
  for (const pattern of patterns)
    for (const matcher = pattern.matcher(line); matcher.find(); ) {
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
    /^(AGE|CREATED|POD ID|IMAGE)$/.test(title ?? '') || cells.every((cell) => /^(<none>|<unset>|)$/.test(cell));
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

/** Of a longer line, only the words around the match are shown. */
const maxLineLength = 140;

function findSurroundings(patterns: readonly RE2JS[], line: string): Range[] {
  const matcher = patterns.map((pattern) => pattern.matcher(line)).find((each) => each.find());
  if (!matcher || line.length <= maxLineLength) return [];
  const spare = Math.max(0, maxLineLength - 10 - (matcher.end() - matcher.start()));
  const to = Math.min(line.length, matcher.end() + Math.ceil(spare / 2));
  const from = Math.max(0, matcher.start() - (spare - (to - matcher.end())));
  const start = from === 0 ? 0 : Math.min(`${line} `.indexOf(' ', from), line.lastIndexOf(' ', matcher.start())) + 1;
  const end = Math.max(`${line} `.lastIndexOf(' ', to), `${line} `.indexOf(' ', matcher.end()));
  return [[start, end]];
}

/** Logs and Events repeat their messages with other times. Only the last of each is kept. */
function removeRepetitions(lines: readonly string[], sources: readonly string[]): string[] {
  const isMessage = (i: number): boolean => /\d\d:\d\d:\d\d|\S.{60}/.test(sources[i] ?? '');
  const maskTimes = (i: number): string =>
    /\d\d:\d\d:\d\d/.test(sources[i] ?? '') ? (lines[i] ?? '').replace(/\d+/g, '') : (lines[i] ?? '');
  const keys = lines.map((_, i) => (isMessage(i) ? maskTimes(i) : i));
  return lines.filter((_, i) => keys.lastIndexOf(keys[i] ?? i) === i);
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

function expandTabs(line: string): string {
  let text = '';
  for (const [i, part] of line.split('\t').entries()) text += (i === 0 ? '' : ' '.repeat(8 - (text.length % 8))) + part;
  return text.trimEnd();
}

function compile(pattern: string): RE2JS[] {
  try {
    return [RE2JS.compile(pattern)];
  } catch {
    return [];
  }
}

/**
 * Keeps the lines that match a pattern, and the header of a table. A pattern's groups select columns of a table, or parts
 * of another line. `unmatched` has the patterns that are invalid or match nothing.
 */
export function selectOutput(text: string, sources: readonly string[]): { lines: string[]; unmatched: string[] } {
  const all = text.split('\n').map(expandTabs).filter(Boolean);
  const patterns = sources.flatMap(compile);
  const unmatched = sources.filter((source) => !all.some((line) => findGroups(compile(source), line)));
  const columns = findColumns(all);
  const matching = all.filter((line) => patterns.length === 0 || findGroups(patterns, line));
  const excerpts = matching.map((line) => {
    const groups = findGroups(patterns, line) ?? [];
    return excerptLine(line, groups.length > 0 ? groups : findSurroundings(patterns, line));
  });
  const lines = columns
    ? selectTable(all, columns, patterns)
    : removeIndent(patterns.length > 0 ? removeRepetitions(excerpts, matching) : excerpts);
  const isCut = patterns.length === 0 && lines.length > maxPlainLines;
  return { lines: isCut ? [...lines.slice(0, maxPlainLines), omission] : lines, unmatched };
}
