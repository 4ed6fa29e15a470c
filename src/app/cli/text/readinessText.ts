// Formats the readiness estimate for the terminal.
import type { Readiness } from '#practice/progress/study/index.ts';
import { formatUserMessage } from '../../system/invocation.ts';
import { describeLevelCounts } from '../../ui/text/levels.ts';
import {
  awaitsTutorials,
  renderAdvice,
  renderDomainScore,
  renderEstimate,
  renderEvidence,
  renderGaps,
} from '../../ui/text/readiness.ts';
import type { TextStyle } from '../../ui/text/textStyle.ts';
import { maxTextLength } from './labList.ts';

function formatDomains(readiness: Readiness, style: TextStyle): string[] {
  const { domains } = readiness;
  const titleWidth = maxTextLength(domains.map(({ title }) => title));
  return domains.map((domain) => {
    const counts = { skipped: domain.untouched, withdrawn: domain.withdrawn };
    const notes = Object.entries(counts).flatMap(([kind, count]) => (count > 0 ? `${count} ${kind}` : []));
    return `  ${domain.title.padEnd(titleWidth)}  ${renderDomainScore(readiness, domain, style)}  ${notes.join(', ')}`.trimEnd();
  });
}

function formatGains({ gains }: Readiness): string[] {
  const titleWidth = maxTextLength(gains.map(({ title }) => title));
  return gains.map(({ title, points, lab }) =>
    `  +${points.toFixed(1)}  ${title.padEnd(titleWidth)}  ${lab ?? ''}`.trimEnd(),
  );
}

/** The values of `state` are a public interface (docs/scripting.md), so `tried` is a field of its own. */
export const readinessFields = (readiness: Readiness) => ({
  ...readiness,
  skills: readiness.skills.map((skill) =>
    skill.state === 'tried' ? { ...skill, state: 'not-started', tried: true } : skill,
  ),
});

export function formatReadiness(readiness: Readiness, style: TextStyle): string {
  const { theme, width } = style;
  const wrap = (text: string): string => formatUserMessage(text, width);
  const evidence = renderEvidence(readiness, style);
  const hasDomains = readiness.unseen.tasks + readiness.skipped > 0 && !awaitsTutorials(readiness);
  const lines = [
    ...renderEstimate(readiness, style).map(theme.strong),
    ...renderAdvice(readiness, style),
    ...(hasDomains ? ['', ...formatDomains(readiness, style)] : []),
    ...(evidence.length > 0 ? ['', ...evidence] : []),
    ...renderGaps(readiness, style),
    ...(readiness.weakest
      ? ['', theme.strong('The skills to work on, the points to gain, and a lab for each:'), ...formatGains(readiness)]
      : []),
    '',
    wrap(`${describeLevelCounts(readiness, style.translations)} Run \`cka-lab progress\` to list them.`),
    '',
    wrap('This estimate is not calibrated against real exam results. docs/readiness.md explains the method.'),
    wrap('Run `cka-lab plan` to see what to practice today.'),
  ];
  return `${lines.join('\n')}\n`;
}
