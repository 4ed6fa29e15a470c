// What a renderer needs that both the app and the commands use.
import type { Translations } from '#practice/i18n/index.ts';
import type { Theme } from './theme.ts';
import { widthOf } from './width.ts';
import { wrapSpans } from './wrap.ts';

export interface TextStyle {
  theme: Theme;
  width: number;
  translations: Translations;
}

export const wrapText = (text: string, width: number): string[] => wrapSpans([{ text }], width);

/** Puts `mark` before the first line, and indents the others to match. */
export const hangIndent = (mark: string, lines: readonly string[]): string[] =>
  lines.map((line, index) => (index === 0 ? mark : ' '.repeat(widthOf(mark))) + line);

/** A heading and its lines, after a blank line. Empty if there are no lines. */
export const renderSection = (title: string, lines: readonly string[], { theme }: TextStyle): string[] =>
  lines.length === 0 ? [] : ['', theme.strong(title), ...lines];

export const renderBullets = (texts: readonly string[], width: number): string[] =>
  texts.flatMap((text) => hangIndent('  - ', wrapText(text, width - 4)));

/** Wraps each line, and keeps its indentation. */
export const wrapIndented = (lines: readonly string[], width: number): string[] =>
  lines.flatMap((line) => {
    const indent = line.startsWith(' ') ? '  ' : '';
    return wrapText(line, width - indent.length).map((row) => indent + row);
  });
