// A whole worked solution, as `cka-lab solution`, a review and an exam report print it.
import type { WorkedSolution } from '#practice/session/index.ts';
import { adaptToOwnShell } from '#practice/walkthrough/ownShell.ts';
import { listTypedLines } from '#practice/walkthrough/types.ts';
import { detectLabShell } from '../../system/callingShell.ts';
import { substituteInvocation } from '../../system/invocation.ts';
import { type TextStyle, wrapText } from '../../ui/text/textStyle.ts';
import { renderWalkthrough } from '../../ui/text/walkthrough.ts';
import { findAvoidedDirectory, renderLabMarkdown } from './localPaths.ts';

/** On a real cluster, the commands are for the user's own shell as they are. */
export function renderWorkedSolution(
  { lab, steps, explanation }: WorkedSolution,
  style: TextStyle,
  isReal = false,
): string[] {
  const { translations, theme, width } = style;
  const isOutside =
    !isReal && detectLabShell() !== 'simulated' && listTypedLines(steps).some(({ prompt }) => prompt === 'base$');
  const lead = [
    translations.format('walkthrough.start'),
    ...(isOutside && !detectLabShell() ? [substituteInvocation(translations.format('walkthrough.ownShell'))] : []),
  ];
  return [
    ...(lab.steps ? [] : [...wrapText(lead.join(' '), width).map(theme.quiet), '']),
    ...renderWalkthrough(isOutside ? adaptToOwnShell(steps, findAvoidedDirectory(lab) === undefined) : steps, style),
    '',
    ...renderLabMarkdown(explanation, lab, style),
  ];
}
