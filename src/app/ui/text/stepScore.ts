// Renders the result of checking one step of a lab.
import type { LabScore, OpenLab } from '#practice/session/labs/index.ts';
import { checkScriptsOf } from '#practice/session/labs/steps.ts';
import { renderCheckResult } from '../screens/pager/checks.ts';
import { formatCheckLimits } from './setup.ts';
import type { Theme } from './theme.ts';

/** `open` is the lab at the step that was checked. */
export function renderStepScore(score: LabScore, { lab, steps }: OpenLab, width: number, theme: Theme): string[] {
  const name = `Step ${steps?.page} of ${steps?.count}`;
  const [first] = score.results;
  // With a single script, its output and exit status say everything.
  const isSingleScript = score.results.length === 1 && first?.kind === 'script';
  const details = isSingleScript
    ? (first.output?.split('\n') ?? [])
    : score.results.flatMap((result) => renderCheckResult(result, width, theme)).filter((line) => line !== '');
  if (score.passed)
    return [...details, theme.strong(theme.success(`${name} ${first ? 'passed' : 'has no check and is complete'}.`))];
  const reason = isSingleScript ? `: ${first.findings[0]?.found}` : '';
  return [
    ...details,
    theme.strong(theme.warning(`${name} failed${reason}.`)),
    ...formatCheckLimits(lab.source, checkScriptsOf(lab)),
  ];
}
