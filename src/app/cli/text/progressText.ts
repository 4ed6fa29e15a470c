// Formats the user's progress for the terminal: domains, competencies, streak, exams and drills.
import Table from 'cli-table3';
import type { ProgressView, ProgressTotals } from '#practice/session/labs/index.ts';
import { formatClockDuration } from '../../ui/text/duration.ts';
import { wrapSpans } from '../../ui/text/wrap.ts';
import { formatCount } from '../../ui/text/inlineText.ts';
import { trimLineEnds } from './labList.ts';
import type { OutputStyle } from './outputStyle.ts';
import { borderlessTableOptions } from './table.ts';

const row = (name: string, { mastery, solved, labs, attempts, time }: ProgressTotals, more: string): string[] => [
  name,
  more,
  `${solved}/${labs}`,
  `${String(mastery).padStart(3)}%`,
  attempts === 0 ? '' : String(attempts),
  time === 0 ? '' : formatClockDuration(time),
];

function streakText({ streak }: ProgressView): string {
  if (streak.days === 0) return streak.longest === 0 ? '' : `Longest streak: ${formatCount(streak.longest, 'day')}.`;
  return `Current streak: ${formatCount(streak.days, 'day')}${streak.today ? '' : ' (through yesterday)'}. Longest: ${formatCount(streak.longest, 'day')}.`;
}

function drillText({ drills }: ProgressView): string {
  const done = drills.filter((drill) => drill.done > 0);
  const fast = done.filter(({ best, par }) => (best ?? 0) <= par * 1000);
  return `Drills: ${done.length} of ${drills.length} done, ${fast.length} within the target time.`;
}

function examText({ exams }: ProgressView): string[] {
  return exams
    .slice(0, 5)
    .map(
      ({ title, score, pass, practice }) =>
        `  ${title}: ${score} of 100, ${score >= pass ? 'passed' : 'not passed'}${practice ? ' (practice)' : ''}`,
    );
}

/** Indents a competency name under its domain, wrapping as needed. */
const indented = (name: string, width: number): string =>
  wrapSpans([{ text: name }], width - 6)
    .map((line, index) => `${index === 0 ? '  ' : '    '}${line}`)
    .join('\n');

export function formatProgress(view: ProgressView, { theme, width }: OutputStyle): string {
  const title = Math.max(30, width - 40);
  const table = new Table({
    ...borderlessTableOptions,
    head: ['', 'WEIGHT', 'SOLVED', 'MASTERY', 'ATTEMPTS', 'TIME'].map(theme.quiet),
    colWidths: [title, 7, 7, 8, 9, 9],
    wordWrap: true,
  });
  for (const domain of view.domains.filter(({ labs }) => labs > 0)) {
    table.push(row(theme.strong(domain.title), domain, `${domain.weight}%`));
    for (const competency of domain.competencies)
      table.push(row(indented(competency.competency, title), competency, ''));
  }
  const { total, due, next, exams, incidents } = view;
  const wrapped = (text: string): string => wrapSpans([{ text }], width).join('\n');
  const lines = [
    trimLineEnds(table.toString()),
    '',
    `${total.solved} of ${formatCount(total.labs, 'lab')} solved, ${formatCount(total.attempts, 'attempt')}, ${formatCount(total.hints, 'hint')}.`,
    ...(due.length > 0 ? [wrapped(`Due for review: ${due.join(', ')}.`)] : []),
    ...(incidents.tried > 0 ? [`Incidents: ${incidents.solved} of ${incidents.tried} solved.`] : []),
    drillText(view),
    ...(exams.length > 0 ? ['Exams:', ...examText(view)] : ['No exams taken yet.']),
    ...[streakText(view)].filter(Boolean),
    ...(next ? ['', wrapped(`Next: ${next.lab.id} (${next.why})`)] : []),
  ];
  return `${lines.join('\n')}\n`;
}
