// The output of `cka-lab check`: the items or all checks, then the total.

import { joinLines } from '#lib/strings.ts';
import { isCrossed, isSolvingScore, type LabScore, maxPointsOf } from '#practice/labs/index.ts';
import type { OpenLab } from '#practice/session/index.ts';
import { listShownResults } from '../../ui/screens/pager/checks.ts';
import { renderBriefScore, renderCompleteScore, renderKnownCause } from '../../ui/screens/pager/failures.ts';
import { renderCheckDiagnosis } from '../../ui/text/diagnosis.ts';
import { formatClockDuration } from '../../ui/text/duration.ts';
import { renderSideEffects } from '../../ui/text/sideEffects.ts';
import { wrapText } from '../../ui/text/textStyle.ts';
import type { ExplainedScore } from './json.ts';
import { describeWorkDirectory, renderWithShellPaths, withLocalFindings } from './localPaths.ts';
import { inEnglish, type OutputStyle } from './outputStyle.ts';
import { formatUngradedChecks } from './realClusterText.ts';

export function formatLabScore(
  score: LabScore,
  { lab, timeUsed, directory }: OpenLab,
  { theme, width }: OutputStyle,
  isBrief = false,
): string {
  const style = inEnglish({ theme, width });
  const checks = renderWithShellPaths(lab, width, (insertPaths) => {
    const local = { ...score, results: score.results.map((result) => withLocalFindings(result, insertPaths)) };
    // A tick would claim too much if a real cluster has graded only some of the checks.
    const task = score.left ? undefined : insertPaths(lab.task);
    return (isBrief ? renderBriefScore : renderCompleteScore)(local, task, style);
  });

  const total = `${score.points} of ${maxPointsOf(score)} points${score.passed && score.left ? ': passed, but not fully graded' : ''}`;
  const verdict = isSolvingScore(score) ? theme.success(`${total}: solved`) : theme.warning(total);
  return [
    theme.title(lab.title),
    ...checks,
    '',
    ...describeWorkDirectory(score.results, lab, directory),
    ...(score.suggestsWhy ? wrapText(style.translations.format('why.output.suggestion'), width) : []),
    `${theme.strong(verdict)} (time ${formatClockDuration(timeUsed)}, target ${lab.minutes}:00)`,
    formatUngradedChecks(score, lab, { theme, width }),
  ].join('\n');
}

/** The diagnosis or the side effects, which follow the score after an empty line. */
export function formatRemarks(
  score: ExplainedScore,
  output: OutputStyle,
  isBrief = false,
  isSubmitted = false,
): string {
  const style = inEnglish(output);
  // The complete form has each cause under its check.
  const unexplained = isBrief && !score.diagnosis ? score.results.filter(isCrossed) : [];
  const cause = renderKnownCause(listShownResults({ ...score, results: unexplained }, style.translations), style);

  const lines = [
    ...cause,
    ...renderCheckDiagnosis(score, style, isSubmitted),
    ...renderSideEffects(score.sideEffects, style),
  ];
  return lines.length > 0 ? joinLines(['', ...lines]) : '';
}
