// Renders what a day has achieved apart from its gains.
import type { DayFact } from '#practice/progress/study/index.ts';
import { formatSlipText } from './slips.ts';
import type { TextStyle } from './textStyle.ts';
import { truncateToWidth, widthOf } from './width.ts';

const indent = '  ';

/** One line, with the facts that fit. Without any fact, there is no line. */
export function renderDayFacts(facts: readonly DayFact[], { translations, width }: TextStyle): string[] {
  const sentences = facts.map((fact) =>
    translations.format(`home.facts.${fact.kind}`, {
      ...fact,
      ...(fact.kind === 'slip' && { slip: formatSlipText(translations, fact.slip, 'title') }),
    }),
  );
  const whole = indent + sentences.join(' ');
  return sentences.length === 0
    ? []
    : [widthOf(whole) <= width ? whole : truncateToWidth(indent + sentences[0], width)];
}
