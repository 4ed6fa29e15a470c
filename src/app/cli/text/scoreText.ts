// The output of `cka-lab check`: each check with its points and status, then the total.

import { joinLines } from '#lib/strings.ts';
import { isSolvingScore, type LabScore, maxPointsOf } from '#practice/labs/index.ts';
import type { OpenLab } from '#practice/session/index.ts';
import { renderCheckDiagnosis } from '../../ui/text/diagnosis.ts';
import { formatClockDuration } from '../../ui/text/duration.ts';
import { renderSideEffects } from '../../ui/text/sideEffects.ts';
import { wrapText } from '../../ui/text/textStyle.ts';
import { renderCheckLines } from './checkLines.ts';
import type { ExplainedScore } from './json.ts';
import { describeWorkDirectory } from './localPaths.ts';
import { inEnglish, type OutputStyle } from './outputStyle.ts';
import { formatUngradedChecks } from './realClusterText.ts';

export function formatLabScore(
  score: LabScore,
  { lab, timeUsed, directory }: OpenLab,
  { theme, width }: OutputStyle,
): string {
  const style = inEnglish({ theme, width });
  const checks = renderCheckLines(score, lab, style);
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
export function formatRemarks(score: ExplainedScore, output: OutputStyle): string {
  const style = inEnglish(output);
  const lines = [...renderCheckDiagnosis(score, style), ...renderSideEffects(score.sideEffects, style)];
  return lines.length > 0 ? joinLines(['', ...lines]) : '';
}
