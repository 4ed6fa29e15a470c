// The output of `cka-lab check`: each check with its points and status, then the total.
import { maxPointsOf, type OpenLab, type LabScore } from '#practice/session/index.ts';
import { renderCheckResult, renderLikelyMistake } from '../../ui/screens/pager/checks.ts';
import { formatClockDuration } from '../../ui/text/duration.ts';
import { withLocalFindings } from './localPaths.ts';
import { inEnglish, type OutputStyle } from './outputStyle.ts';

/** The checks that cannot be graded on a real cluster. */
function ungradedText({ left = [] }: LabScore): string {
  const lines = left.map(({ title, weight }) => `  ${title} (${weight} points)\n`);
  return lines.length > 0 ? `Not graded, because these checks need the simulated cluster:\n${lines.join('')}` : '';
}

export function formatLabScore(score: LabScore, { lab, timeUsed }: OpenLab, { theme, width }: OutputStyle): string {
  const checks = score.results
    .flatMap((result) => renderCheckResult(withLocalFindings(result, lab), inEnglish({ theme, width })))
    .filter((line) => line !== '');
  const total = `${score.points} of ${maxPointsOf(score)} points`;
  const verdict = score.passed ? theme.success(`${total}: solved`) : theme.warning(total);
  return [
    theme.title(lab.title),
    ...checks,
    '',
    ...renderLikelyMistake(score, inEnglish({ theme, width })),
    `${theme.strong(verdict)} (time ${formatClockDuration(timeUsed)}, target ${lab.minutes}:00)`,
    ungradedText(score),
  ].join('\n');
}
