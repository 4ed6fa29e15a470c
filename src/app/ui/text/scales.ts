// Renders a score against the pass mark, and a time against its target.
import { passMark, type ScoreRange } from '#practice/progress/study/index.ts';
import { renderLargeNumber } from './glyphs.ts';
import type { TextStyle } from './textStyle.ts';
import type { Theme } from './theme.ts';
import { alignLeftRight, fitToWidth, widthOf } from './width.ts';

type GlyphStyle = (text: string) => string;

const columnOf = (score: number, width: number): number => Math.round((score / 100) * (width - 1));

/** Styles each run of equal glyphs once. */
const styleRuns = (glyphs: string, styleOf: (glyph: string) => GlyphStyle): string =>
  glyphs.replace(/(.)\1*/g, (run, glyph) => styleOf(glyph)(run));

function renderScale(glyphAt: (x: number) => string, color: GlyphStyle, { theme, width }: TextStyle): string {
  const glyphs = Array.from({ length: width }, (_, x) => (x === columnOf(passMark, width) ? '┃' : glyphAt(x))).join('');
  return styleRuns(glyphs, (glyph) => (glyph === '─' ? theme.quiet : glyph === '┃' ? String : color));
}

const formatPassMark = ({ translations }: TextStyle): string =>
  translations.format('estimate.pass', { pass: passMark });

/** The bar, followed by the pass mark. An estimate in the column of the pass mark is drawn on its own side of it. */
export function renderEstimateScale({ expected, low, high }: ScoreRange, style: TextStyle): string {
  const { theme } = style;
  // Without the mark, the label would read as the end of the scale.
  const label = `  ┃ ${theme.quiet(`= ${formatPassMark(style)}`)}`;
  const width = style.width - widthOf(label);
  const at = (score: number): number => columnOf(score, width);
  const dot = at(expected) + (at(expected) !== at(passMark) ? 0 : expected < passMark ? -1 : 1);
  const glyphAt = (x: number): string => (x === dot ? '●' : x >= at(low) && x <= at(high) ? '━' : '─');
  return renderScale(glyphAt, theme.accent, { ...style, width }) + label;
}

/** Returns the bar and its labels. */
export function renderScoreScale(score: number, color: GlyphStyle, style: TextStyle): [string, string] {
  const { theme, width } = style;
  const label = formatPassMark(style);
  const labels = `${fitToWidth('0', Math.max(2, columnOf(passMark, width) + 2 - widthOf(label)))}${label}`;
  return [
    renderScale((x) => (score > 0 && x <= columnOf(score, width) ? '━' : '─'), color, style),
    theme.quiet(alignLeftRight(labels, '100', width)),
  ];
}

/** The column of the target in a bar of `renderTargetBar`. */
export const targetColumnOf = (width: number): number => Math.round(width * 0.68);

/** The time beyond the target is yellow, and is cut at the width. */
export function renderTargetBar(share: number, width: number, theme: Theme, color: GlyphStyle): string {
  const target = targetColumnOf(width);
  const length = Math.min(width, Math.ceil(share * target));
  if (share <= 1) return fitToWidth(fitToWidth(color('━'.repeat(length)), target) + theme.quiet('│'), width);
  return fitToWidth(
    color('━'.repeat(target)) + theme.warning(`┿${'━'.repeat(Math.max(0, length - target - 1))}`),
    width,
  );
}

const minSideWidth = 30;

export interface FigureParts {
  /** Labs and drills have no large number. */
  value?: number | undefined;
  color?: GlyphStyle | undefined;
  lines: readonly string[];
  /** The rows beside the lines, if at least 30 columns remain. */
  renderSide?(width: number): readonly string[];
}

/** Puts a large number, three lines of text and a scale or more text side by side. */
export function renderFigure({ value, color, lines, renderSide }: FigureParts, { theme, width }: TextStyle): string[] {
  const digits = value === undefined ? [] : renderLargeNumber(value, theme, color).map((row) => `${row}   `);
  const rows = [0, 1, 2].map((y) => (digits[y] ?? '') + (lines[y] ?? ''));
  const left = Math.max(Math.floor(width * 0.55), ...rows.map((row) => widthOf(row) + 3));
  const side = width - left >= minSideWidth ? (renderSide?.(width - left) ?? []) : [];
  return rows.map((row, y) => (side[y] ? fitToWidth(row, left) + side[y] : row));
}
