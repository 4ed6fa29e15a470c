// The sections "Common mistakes" and "Other solutions", which follow a solution in the app and in the commands.
import { printable } from '#practice/session/index.ts';
import type { LabAlternatives } from '#practice/session/review/index.ts';
import { renderCodeLines } from './code.ts';
import { splitInlineCode } from './inlineCode.ts';
import { hangIndent, renderSection, type TextStyle } from './textStyle.ts';
import { wrapSpans } from './wrap.ts';

/** Each section starts with an empty line. A section without entries is omitted. */
export function renderAlternatives({ commonMistakes, otherSolutions }: LabAlternatives, style: TextStyle): string[] {
  const { width, theme, translations } = style;
  const renderItem = (text: string, note = ''): string[] =>
    hangIndent(
      '• ',
      wrapSpans([...splitInlineCode(text, theme), { text: ` ${note}`, style: theme.warning }], width - 2),
    );
  const mistakes = commonMistakes.flatMap(({ description, failsSameChecks }) =>
    renderItem(description, failsSameChecks ? translations.format('alternatives.sameChecks') : ''),
  );
  const solutions = otherSolutions.flatMap(({ description, script }, i) => [
    ...(i > 0 ? [''] : []),
    ...renderItem(description),
    ...renderCodeLines(printable(script).trim().split('\n'), width - 2, theme).map((line) => `  ${line}`),
  ]);
  return [
    ...renderSection(translations.format('alternatives.mistakes'), mistakes, style),
    ...renderSection(translations.format('alternatives.solutions'), solutions, style),
  ];
}
