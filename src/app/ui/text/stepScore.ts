// Renders the result of checking one step of a lab.
import type { LabScore } from '#practice/labs/index.ts';
import type { OpenLab } from '#practice/session/index.ts';
import { checkScriptsOf } from '#practice/session/labs/steps.ts';
import { listShownResults, renderCheckResult } from '../screens/pager/checks.ts';
import { formatCheckLimits } from './setup.ts';
import type { TextStyle } from './textStyle.ts';

/** `open` is the lab at the step that was checked. */
export function renderStepScore(score: LabScore, { lab, steps }: OpenLab, style: TextStyle): string[] {
  const { theme, translations } = style;
  const position = { n: steps?.page ?? 0, of: steps?.count ?? 0 };
  const [first] = score.results;

  // With a single script, its output and exit status say everything.
  const isSingleScript = score.results.length === 1 && first?.kind === 'script';
  const details = isSingleScript
    ? (first.output?.split('\n') ?? [])
    : listShownResults(score, translations)
        .flatMap((result) => renderCheckResult(result, style))
        .filter((line) => line !== '');
  if (score.passed)
    return [
      ...details,
      theme.strong(theme.success(translations.format(first ? 'check.step.passed' : 'check.step.unchecked', position))),
    ];

  const reason = isSingleScript ? `: ${first.findings[0]?.found}` : '';
  return [
    ...details,
    theme.strong(theme.warning(translations.format('check.step.failed', { ...position, reason }))),
    ...formatCheckLimits(lab.source, checkScriptsOf(lab), translations),
  ];
}
