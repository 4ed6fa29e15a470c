// Formats the readiness estimate for the terminal.
import { type Readiness, skillStates } from '#practice/study/index.ts';
import { formatUserMessage } from '../../system/invocation.ts';
import {
  formatSkillState,
  renderAdvice,
  renderDomainScore,
  renderEstimate,
  renderEvidence,
  renderGaps,
} from '../../ui/text/readiness.ts';
import type { TextStyle } from '../../ui/text/textStyle.ts';
import { maxTextLength } from './labList.ts';

function formatDomains({ domains }: Readiness, style: TextStyle): string[] {
  const titleWidth = maxTextLength(domains.map(({ title }) => title));
  return domains.map((domain) => `  ${domain.title.padEnd(titleWidth)}  ${renderDomainScore(domain, style)}`.trimEnd());
}

function formatGains({ gains }: Readiness): string[] {
  const titleWidth = maxTextLength(gains.map(({ title }) => title));
  return gains.map(({ title, points, lab }) =>
    `  +${points.toFixed(1)}  ${title.padEnd(titleWidth)}  ${lab ?? ''}`.trimEnd(),
  );
}

function describeStates({ skills }: Readiness, style: TextStyle): string {
  const counts = skillStates.flatMap((state) => {
    const count = skills.filter((skill) => skill.state === state).length;
    return count > 0 ? `${count} ${formatSkillState(style, state)}` : [];
  });
  return `Skills: ${counts.join(', ')}. Run \`cka-lab progress\` to list them.`;
}

/** The values of `state` are a public interface (docs/readiness.md), so `tried` is a field of its own. */
export const readinessFields = (readiness: Readiness) => ({
  ...readiness,
  skills: readiness.skills.map((skill) =>
    skill.state === 'tried' ? { ...skill, state: 'not-started', tried: true } : skill,
  ),
});

export function formatReadiness(readiness: Readiness, style: TextStyle): string {
  const { theme, width } = style;
  const wrap = (text: string): string => formatUserMessage(text, width);
  const lines = [
    ...renderEstimate(readiness, style).map(theme.strong),
    ...renderAdvice(readiness, style),
    ...(readiness.unseen.tasks > 0 ? ['', ...formatDomains(readiness, style)] : []),
    ...(readiness.verdict === 'unknown' ? [] : ['', ...renderEvidence(readiness, style)]),
    ...renderGaps(readiness, style),
    ...(readiness.weakest
      ? ['', theme.strong('The skills to work on, the points to gain, and a lab for each:'), ...formatGains(readiness)]
      : []),
    '',
    wrap(describeStates(readiness, style)),
    '',
    wrap('This estimate is not calibrated against real exam results. docs/readiness.md explains the method.'),
    wrap('Run `cka-lab plan` to see what to practice today.'),
  ];
  return `${lines.join('\n')}\n`;
}
