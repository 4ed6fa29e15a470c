// Styles the inline code in a sentence that is otherwise plain text, such as the description of a mistake.
import { printable } from '#lib/formats/printable.ts';
import type { Theme } from './theme.ts';
import type { TextSpan } from './wrap.ts';

/** As in Markdown, code keeps its backticks if there are no colors. */
export function splitInlineCode(text: string, theme: Theme): TextSpan[] {
  const parts = theme.hasColor ? printable(text).split(/`([^`]+)`/) : [printable(text)];
  return parts.map((part, i) => (i % 2 === 1 ? { text: part, style: theme.code } : { text: part }));
}
