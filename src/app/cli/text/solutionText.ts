// A whole worked solution, as `cka-lab solution`, a review and an exam report print it.
import { withLocalPaths } from '#practice/labs/index.ts';
import type { WorkedSolution } from '#practice/session/index.ts';
import { renderMarkdown } from '../../ui/text/markdown.ts';
import { type TextStyle, wrapText } from '../../ui/text/textStyle.ts';
import { renderWalkthrough } from '../../ui/text/walkthrough.ts';

export const renderWorkedSolution = ({ lab, steps, explanation }: WorkedSolution, style: TextStyle): string[] => [
  ...(lab.steps
    ? []
    : [...wrapText(style.translations.format('walkthrough.start'), style.width).map(style.theme.quiet), '']),
  ...renderWalkthrough(steps, style),
  '',
  ...renderMarkdown(withLocalPaths(explanation, lab), style.width, style.theme),
];
