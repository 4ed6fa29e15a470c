// The app's marks, cells, bars and large digits. Screens always draw these glyphs, and `toAscii` converts a whole frame
// for terminals that draw them badly.
import type { SkillLevel } from '#practice/progress/study/index.ts';
import type { Theme } from './theme.ts';

type GlyphStyle = (text: string) => string;

export type MarkName = 'passed' | 'failed' | 'partial' | 'selected' | 'current' | 'cause' | 'link' | 'pointer' | 'none';

export function renderMark(name: MarkName, theme: Theme): string {
  const marks: Record<MarkName, [glyph: string, style: GlyphStyle]> = {
    passed: ['✓', theme.success],
    // The font of Windows Terminal has no ballot X.
    failed: ['×', theme.failure],
    partial: ['~', theme.warning],
    selected: ['▌', theme.accent],
    current: ['●', theme.accent],
    cause: ['●', theme.failure],
    link: ['○', theme.quiet],
    pointer: ['→', theme.accent],
    none: ['·', theme.quiet],
  };
  const [glyph, style] = marks[name];
  return style(glyph);
}

/** In the order in which they fill a bar. */
export const cellKinds = ['proven', 'practiced', 'learned', 'lostPoints', 'notYet'] as const;

export type CellKind = SkillLevel | 'lostPoints';

const levelGlyphs = { learned: '□', practiced: '◧', proven: '■' };

/** Renders a skill's cell. Its shape shows the kind without colors. */
export function renderCell(kind: CellKind, theme: Theme): string {
  if (kind === 'lostPoints' || kind === 'notYet') return renderMark(kind === 'lostPoints' ? 'failed' : 'none', theme);
  return theme.success(levelGlyphs[kind]);
}

export const renderGainMark = (isFull: boolean, theme: Theme): string => theme.success(isFull ? '●' : '○');

export const renderArrow = (length: number, isHeavy: boolean, theme: Theme): string =>
  theme.success(length > 1 ? `${(isHeavy ? '━' : '─').repeat(length - 1)}►` : '→');

/** `fraction` is from 0 to 1. The empty part is a thin line, so the bar is also readable without colors. */
export function renderBar(fraction: number, width: number, theme: Theme, style = theme.accent): string {
  const filled = Math.round(Math.max(0, Math.min(1, fraction)) * width);
  return `${style('━'.repeat(filled))}${theme.quiet('─'.repeat(width - filled))}`;
}

/** Renders a bar with one segment of two columns per step, or a plain bar if that is wider than `width`. */
export function renderSegments(done: number, total: number, width: number, theme: Theme): string {
  if (2 * total > width) return renderBar(done / total, width, theme);
  const filled = Math.max(0, Math.min(total, done));
  return theme.accent('━╸'.repeat(filled)) + theme.quiet('─╴'.repeat(total - filled));
}

const largeDigits = [
  ['▄▀▀▄', '▄█ ', '▄▀▀▄', '▀▀▀▄', '█  █', '█▀▀▀', '▄▀▀ ', '▀▀▀█', '▄▀▀▄', '▄▀▀▄'],
  ['█  █', ' █ ', '  ▄▀', ' ▀▀▄', '█▄▄█', '▀▀▀▄', '█▀▀▄', ' ▄▀ ', '▄▀▀▄', '▀▄▄█'],
  ['▀▄▄▀', '▄█▄', '▄█▄▄', '▄▄▄▀', '   █', '▀▄▄▀', '▀▄▄▀', ' █  ', '▀▄▄▀', ' ▄▄▀'],
];

/** Returns three rows of equal width. The number is rounded down, so that a failed exam never shows the pass mark. */
export function renderLargeNumber(value: number, theme: Theme, style: GlyphStyle = String): string[] {
  const text = String(Math.floor(value));
  if (theme.isAscii) return [' '.repeat(text.length), style(theme.strong(text)), ' '.repeat(text.length)];
  return largeDigits.map((digits) => style([...text].map((digit) => digits[Number(digit)]).join(' ')));
}

const largeTick = ['       ▄█▀', '▀█▄  ▄█▀  ', '  ▀██▀    '];

/** Returns three rows of equal width, or none in ASCII. */
export const renderLargeTick = (theme: Theme): string[] =>
  theme.isAscii ? [] : largeTick.map((row) => theme.success(row));

export const markOfPoints = (points: number): 'passed' | 'partial' | 'failed' =>
  points >= 100 ? 'passed' : points > 0 ? 'partial' : 'failed';

/** Each ASCII character replaces a glyph of the same width, so the layout does not change. */
const glyphsByAscii: Readonly<Record<string, string>> = {
  '.': '·…',
  o: '○□',
  '+': '▸◧',
  '#': '■█',
  v: '✓↓▼',
  x: '×',
  '>': '▌→►▶›»↳',
  '<': '←◀‹«',
  '^': '↑▲',
  '*': '●•',
  '-': '▾─╴╶┄╌–—−',
  '=': '━╸╺═',
  '|': '│┃║╵╷╹╻┆',
  "'": '‘’',
  '"': '“”',
};

const asciiByGlyph = new Map(
  Object.entries(glyphsByAscii).flatMap(([ascii, glyphs]) => [...glyphs].map((glyph) => [glyph, ascii] as const)),
);

/** Replaces marks and lines. Any other corner or junction becomes `+`, and the letters of all languages are kept. */
export const toAscii = (text: string): string =>
  text.replace(/[\u00a1-\u25ff✓]/g, (glyph) => asciiByGlyph.get(glyph) ?? (/[─-╿]/.test(glyph) ? '+' : glyph));
