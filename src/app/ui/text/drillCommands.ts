// Renders the commands in the result of a drill: its solution, and its wrong lines with the right one.
import { printable } from '#lib/formats/printable.ts';
import { markDifferences, type SolutionLine } from '#practice/labs/index.ts';
import type { DrillResult } from '#practice/session/index.ts';
import { breakLines } from './commands.ts';
import { renderMark } from './glyphs.ts';
import { renderMarkdown } from './markdown.ts';
import type { TextStyle } from './textStyle.ts';
import type { Theme } from './theme.ts';
import { translateContent } from './titles.ts';
import { widthOf } from './width.ts';

type Paint = (text: string) => string;

/** Further wrong lines of one drill are left out. */
const maxWrongLines = 3;

/** Returns the rows of a command, each with a string that has a caret below every marked character. */
function breakMarkedLine({ text, marks }: SolutionLine, rows: readonly string[]): [row: string, carets: string][] {
  const carets = text.replace(/./gs, (_, at) => (marks.some(([start, end]) => start <= at && at < end) ? '^' : ' '));
  let offset = 0;
  const markWord = (word: string, spaces: string): string => {
    offset = text.indexOf(word, offset) + word.length;
    return carets.slice(offset - word.length, offset + spaces.length).padEnd(word.length + spaces.length);
  };
  return rows.map((row, y) => {
    const typed = y < rows.length - 1 ? row.replace(/ \\$/, '') : row;
    return [row, typed.replace(/(\S+)( *)/g, (_, word, spaces) => markWord(word, spaces)).trimEnd()];
  });
}

/** Tabs are shown as in vim's list mode, because a diff that replaces them would otherwise show no change. */
export function renderDiffLine(line: string, theme: Theme): string {
  if (line.startsWith('@@')) return `    ${theme.quiet('...')}`;
  const style = line.startsWith('+') ? theme.success : line.startsWith('-') ? theme.failure : theme.quiet;
  return `  ${style(`${line.slice(0, 1)} ${line.slice(1).replaceAll('\t', '^I')}`)}`;
}

export function renderTip(
  { drill, tip }: { drill: string; tip?: string | undefined },
  { width, theme, translations }: TextStyle,
): string[] {
  const text = tip && translateContent(translations, `content.tips.${drill}`, tip);
  return text === undefined ? [] : renderMarkdown(text, width - 2, theme).map((row) => `  ${row}`);
}

/** The solution and the tip. The tip precedes a diff, which can be too long for the screen. */
export function renderSolution(result: DrillResult, style: TextStyle): string[] {
  const { width, theme } = style;
  const { solution = [] } = result;
  const rows = breakLines(
    solution.map(({ text }) => text),
    width - 2,
  );
  const commands = solution.flatMap((line, index) => [
    ...breakMarkedLine(line, rows[index] ?? []).flatMap(([row, carets]) => [
      `  ${theme.code(row)}`,
      ...(carets ? [`  ${theme.warning(carets)}`] : []),
    ]),
    ...(line.diff ?? []).map((row) => renderDiffLine(row, theme)),
  ]);
  const advice = renderTip(result, style);
  return solution.some(({ diff }) => diff) ? [...advice, ...commands] : [...commands, ...advice];
}

/** Without colors, the output may be a pipe, so the marked words get carets instead of a style. */
function renderMarkedLine(
  line: SolutionLine,
  lead: string,
  [plain, marked]: [Paint, Paint],
  { width, theme }: TextStyle,
): string[] {
  const rows = breakLines([line.text], width - 4).flat();
  const paint = (row: string, carets: string): string =>
    [
      ...carets
        .padEnd(row.length)
        .slice(0, row.length)
        .matchAll(/\^+| +/g),
    ]
      .map(({ 0: run, index }) => (run.startsWith('^') ? marked : plain)(row.slice(index, index + run.length)))
      .join('');
  return [
    ...breakMarkedLine(line, rows).flatMap(([row, carets], y) => {
      const start = `  ${y === 0 ? lead : ' '} `;
      return theme.hasColor ? start + paint(row, carets) : [start + row, ...(carets ? [`    ${carets}`] : [])];
    }),
    ...(line.diff ?? []).map((row) => `  ${renderDiffLine(row, theme)}`),
  ];
}

/** Only the first line of a here-document or a loop is shown. */
function toOneLine({ text, ...rest }: SolutionLine): SolutionLine {
  const [first = '', ...others] = text.split('\n');
  const shown = printable(first).replaceAll('\t', ' ');
  return {
    ...rest,
    text: others.length > 0 ? `${shown} …` : shown,
    ...(shown.length !== first.length && { marks: [] }),
  };
}

/** The mistake is in a file and not in the command, so the two versions of its line are compared. */
function pairFileLines({
  slips = [],
  correction,
}: DrillResult): [wrong: SolutionLine[], right: SolutionLine[]] | undefined {
  const { kind, field, found, expected } = slips[0]?.mistake ?? {};
  const isInFile = correction?.right.some(({ diff }) => diff) || slips[0]?.line.includes('\n');
  if (!isInFile || found === undefined || expected === undefined || slips[0]?.line.includes(found)) return undefined;
  const key = field ?? (kind === 'type' ? 'kind' : kind === 'name' || kind === 'namespace' ? kind : undefined);
  const [wrong = '', right = ''] = [found, expected].map((value) => (key ? `${key}: ${value}` : value));
  return [markDifferences([wrong], [right]), markDifferences([right], [wrong])];
}

/** Lines to type, after a mark that says that they are right. */
const renderRightLines = (
  lines: readonly SolutionLine[],
  style: TextStyle,
  lead = renderMark('passed', style.theme),
): string[] =>
  lines.flatMap((line, index) =>
    renderMarkedLine(
      toOneLine(line),
      index === 0 ? lead : ' ',
      [style.theme.code, (text) => style.theme.inverse(style.theme.success(text))],
      style,
    ),
  );

/** A wrong line is never in the color of commands to type. */
const renderWrongLine = (line: SolutionLine, style: TextStyle, lead = renderMark('failed', style.theme)): string[] =>
  renderMarkedLine(toOneLine(line), lead, [String, (text) => style.theme.inverse(style.theme.failure(text))], style);

export const renderCommandPair = (wrong: string, right: string, style: TextStyle): string[] => [
  ...markDifferences([wrong], [right]).flatMap((line) => renderWrongLine(line, style)),
  ...renderRightLines(markDifferences([right], [wrong]), style),
];

export function renderCorrection(result: DrillResult, style: TextStyle): string[] {
  const { wrong = [], right = [] } = result.correction ?? {};
  const pair = pairFileLines(result);
  const isEdited = right.some(({ diff }) => diff);
  const unmark = (line: SolutionLine): SolutionLine => (pair || isEdited ? { ...line, marks: [] } : line);

  // A later line can be right, and fail only because the first mistake is still in place.
  const shown = wrong.filter(({ text }, index) => index === 0 || !right.some((line) => line.text === text));
  const commands = shown.slice(0, pair ? 1 : maxWrongLines).flatMap((line) => renderWrongLine(unmark(line), style));
  if (!pair) return [...commands, ...renderRightLines(right.map(unmark), style)];

  return [
    ...commands,
    ...pair[0].flatMap((line) => renderWrongLine(line, style, ' ')),
    ...renderRightLines(pair[1], style),
  ];
}

/** The right line is enough for a drill with a wrong one. */
export function renderAdvice(result: DrillResult, style: TextStyle): string[] {
  const { correction, solution, isShorter } = result;
  if (correction) return renderCorrection(result, style);
  if (!solution) return [];

  const { theme, translations, width } = style;
  const label = `  ${theme.quiet(`${translations.format(isShorter ? 'result.shorter' : 'report.solution')}:`)}`;
  const lines = solution.map((line) => ({ ...line, marks: [] }));
  const [first, ...others] = lines;
  const row = first && !first.diff && others.length === 0 ? `${label} ${theme.code(first.text)}` : undefined;
  return row !== undefined && widthOf(row) <= width ? [row] : [label, ...renderRightLines(lines, style, ' ')];
}
