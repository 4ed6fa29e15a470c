// Formats the readiness estimate for the terminal.
import { type DomainReadiness, type Readiness, requiredTasks } from '#practice/study/index.ts';
import { formatUserMessage } from '../../system/invocation.ts';
import { renderBar } from '../../ui/text/bar.ts';
import { formatCount } from '../../ui/text/inlineText.ts';
import { maxTextLength } from './labList.ts';
import type { OutputStyle } from './outputStyle.ts';

const verdicts = {
  'not-ready': 'You are not ready yet.',
  borderline: 'The result could go either way.',
  ready: 'You are likely to pass.',
};

/** With more untested skills than this, only their number is shown. */
const maxListedSkills = 30;

function describeEstimate({ verdict, low, high, pass, tasks, domains }: Readiness): string {
  if (verdict !== 'unknown')
    return `Expected score: ${low} to ${high} of 100. The pass mark is ${pass}. ${verdicts[verdict]}`;
  const covered = domains.filter((domain) => domain.tasks > 0).length;
  const gap = tasks > 0 ? `, in ${covered} of the ${domains.length} domains` : '';
  return `There is not enough data to estimate your score. An estimate needs ${requiredTasks.total} different labs or exam tasks, including one in each domain. You have ${tasks}${gap}. The pass mark is ${pass} of 100.`;
}

function describePace({ pace, reached }: Readiness): string {
  const time = `You take ${Math.round(pace * 100)}% of the target time.`;
  return `${time} At this pace, ${reached === 100 ? 'all' : `${reached}%`} of the exam fits in its 120 minutes.`;
}

function formatDomains(domains: readonly DomainReadiness[], { theme }: OutputStyle): string[] {
  const titleWidth = maxTextLength(domains.map(({ title }) => title));
  return domains.map(({ title, weight, expected, low, high }) => {
    const score =
      expected === null
        ? theme.quiet('not enough data')
        : `${`${low} to ${high}`.padStart(8)} of ${weight}  ${renderBar(expected / weight, 10, theme)}`;
    return `  ${title.padEnd(titleWidth)}  ${score}`;
  });
}

function formatGains({ gains }: Readiness): string[] {
  const titleWidth = maxTextLength(gains.map(({ title }) => title));
  return gains.map(({ title, points, lab }) =>
    `  +${points.toFixed(1)}  ${title.padEnd(titleWidth)}  ${lab ?? ''}`.trimEnd(),
  );
}

function describeUntested({ skills }: Readiness): string {
  const titles = skills.filter(({ tested }) => !tested).map(({ title }) => title);
  if (titles.length === 0) return 'Every skill has been tested.';
  const count = `Untested: ${titles.length} of ${formatCount(skills.length, 'skill')}.`;
  return titles.length > maxListedSkills ? `${count} Use --json to list them.` : `${count} ${titles.join('; ')}.`;
}

export function formatReadiness(readiness: Readiness, style: OutputStyle): string {
  const { theme, width } = style;
  const wrap = (text: string): string => formatUserMessage(text, width);
  const lines = [
    theme.strong(wrap(describeEstimate(readiness))),
    '',
    ...formatDomains(readiness.domains, style),
    '',
    ...(readiness.verdict === 'unknown' ? [] : [wrap(describePace(readiness)), '']),
    theme.strong('The skills with the most points to gain, and a lab for each:'),
    ...formatGains(readiness),
    '',
    wrap(describeUntested(readiness)),
    '',
    wrap('This estimate is not calibrated against real exam results. docs/readiness.md explains the method.'),
    wrap('Run `cka-lab plan` to see what to practice today.'),
  ];
  return `${lines.join('\n')}\n`;
}
