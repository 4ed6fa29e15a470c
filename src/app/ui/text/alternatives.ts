// The sections "You lose points if:" and "Other solutions", which follow a solution in the app and in the commands.
import type { LabAlternatives } from '#practice/session/review/index.ts';
import { renderText } from './diagnosis.ts';
import { hangIndent, renderSection, type TextStyle } from './textStyle.ts';

const maxMistakes = 3;

/** Each section starts with an empty line. A section without entries is omitted. */
export function renderAlternatives({ commonMistakes, otherSolutions }: LabAlternatives, style: TextStyle): string[] {
  const { width, translations } = style;
  const renderItem = (text: string): string[] => hangIndent('• ', renderText(text, { ...style, width: width - 2 }));
  const mistakes = commonMistakes.slice(0, maxMistakes).flatMap(({ description }) => renderItem(description));
  const solutions = otherSolutions.flatMap(({ description }) => renderItem(description));
  return [
    ...renderSection(translations.format('alternatives.mistakes'), mistakes, style),
    ...renderSection(translations.format('alternatives.solutions'), solutions, style),
  ];
}
