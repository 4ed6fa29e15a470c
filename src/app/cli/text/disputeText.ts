// The bug report of a dispute, in Markdown. It is in English, like the project's issues.
import { printable } from '#lib/formats/printable.ts';
import { parseGeneratedId } from '#practice/families/id.ts';
import { parseIncidentId } from '#practice/labs/index.ts';
import type { DisputeReport } from '#practice/session/review/index.ts';
import { currentOrigin } from '../../store/format.ts';
import { saveAsNewFile } from '../../system/newFile.ts';

const introduction = `## What is wrong

Describe why you think that the result is wrong.
`;

/** Unlike a fenced block, an indented one cannot be ended by its text. */
const formatBlock = (lines: readonly string[]): string =>
  (lines.length > 0 ? lines : ['None were recorded.'])
    .flatMap((text) => text.split('\n'))
    .map((line) => `    ${printable(line)}`.trimEnd())
    .join('\n');

const maxLinesPerChange = 300;

function formatChanges(changes: NonNullable<DisputeReport['changes']>['files'] | undefined): string[] {
  if (changes?.length === 0) return ['None.'];
  return (changes ?? []).flatMap(({ name, action, text }, i) => {
    const lines = text?.trimEnd().split('\n') ?? (action === 'deleted' ? [] : ['(The content is left out.)']);
    const more = lines.length > maxLinesPerChange ? [`(${lines.length - maxLinesPerChange} more lines)`] : [];
    return [...(i > 0 ? [''] : []), `# ${name} (${action})`, ...lines.slice(0, maxLinesPerChange), ...more];
  });
}

function formatDisputeReport({ lab, kind, points, exam, task, commands, checks, changes }: DisputeReport): string {
  const facts = {
    Task: task ? `${lab} (${task.title})` : lab,
    Seed: (parseGeneratedId(lab) ?? parseIncidentId(lab))?.seed,
    Mode: kind,
    Exam: exam && `${exam.id}, seed ${exam.seed}, task ${exam.task}`,
    Points: points === undefined ? 'not checked' : `${points} of 100`,
    'cka-lab version': currentOrigin.version ?? 'unknown',
    'Kubernetes version': task?.kubernetes,
  };
  const sections = {
    'Disputed result': Object.entries(facts).flatMap(([name, value]) =>
      value === undefined ? [] : `${name}: ${value}`,
    ),
    Task: [task?.text.trim() ?? 'The task was not recorded.'],
    Commands: commands.map(
      ({ host = 'local', line, status }) => `${host}$ ${line}${status ? `  # exit ${status}` : ''}`,
    ),
    Findings: checks.flatMap(({ title, weight, points: earned, findings }) => [
      `${earned}/${weight} ${title}`,
      ...findings.flatMap(({ expected, found }) => [`  Expected: ${expected}`, `  Found: ${found}`]),
    ]),
    'Changed objects': formatChanges(changes?.objects),
    'Changed files': formatChanges(changes?.files),
  };
  const parts = Object.entries(sections).map(([title, lines]) => `## ${title}\n\n${formatBlock(lines)}\n`);
  return [introduction, ...parts].join('\n');
}

/** Returns the path of the new file. The directory defaults to the current one. */
export const saveDisputeReport = (report: DisputeReport, directory?: string): string =>
  saveAsNewFile(
    `cka-lab-dispute-${report.lab.replace(/[^\w-]/g, '_').slice(0, 100)}`,
    '.md',
    formatDisputeReport(report),
    directory,
  );
