// Formats exams for the terminal: the available exams, the exam status and the current task.

import { nameExam } from '#practice/progress/study/index.ts';
import type { ExamSummary, ExamTask, ExamView } from '#practice/session/index.ts';
import { substituteInvocation } from '../../system/invocation.ts';
import { formatTaskHeading, formatTaskTable, renderExamTask } from '../../ui/screens/exam/taskText.ts';
import { formatClockDuration } from '../../ui/text/duration.ts';
import { renderWorkDirectory, withShellPaths } from './localPaths.ts';
import { inEnglish, type OutputStyle } from './outputStyle.ts';
import { formatTable } from './table.ts';

export const hardExamNote = 'The hard exam has more work than fits in its time, so choose what to skip.\n';

const topicNote = 'For new tasks on one topic, run `cka-lab exam start TOPIC`, with a word such as gateway.\n';

export function formatExamList(offers: readonly ExamSummary[], { theme }: OutputStyle): string {
  const head = ['EXAM', 'TITLE', 'MIN', 'TASKS', 'ATTEMPTS', 'BEST'].map(theme.quiet);
  const rows = offers.map(({ id, title, minutes, tasks, there, unseen, attempts, best }) => {
    const parts =
      tasks === undefined ? 'varies' : there === tasks ? String(tasks) : `${tasks}, ${tasks - (there ?? 0)} replaced`;
    return [
      theme.strong(id),
      nameExam({ id, title, minutes }),
      String(minutes),
      parts,
      unseen ? 'reserved' : attempts === 0 ? '' : String(attempts),
      best === undefined ? '' : String(best),
    ];
  });
  const notes = offers
    .filter(({ unseen }) => unseen)
    .map(({ id }) => `${id} is reserved: its tasks become labs after you finish it. Take it last.\n`);
  return `${formatTable(rows, { head })}\n${hardExamNote}${notes.join('')}${substituteInvocation(topicNote)}`;
}

/** Formats the timer line included in the output of exam commands. */
export function formatExamClock({ state, remaining, practice, warning }: ExamView, { theme }: OutputStyle): string {
  const left = `${formatClockDuration(remaining)} left${practice ? ' (practice)' : ''}`;
  const words = {
    running: left,
    paused: `${left}, paused`,
    over: substituteInvocation('Time is up. Run `cka-lab exam finish` to see your results.'),
  }[state];
  return warning === undefined ? words : theme.warning(`${words}. Less than ${warning} minutes remaining.`);
}

export function formatExamStatus(view: ExamView, style: OutputStyle): string {
  const { head, rows } = formatTaskTable(view.tasks, ({ time }) => time, inEnglish(style));
  return `${formatExamClock(view, style)}\n\n${style.theme.quiet(head.toUpperCase())}\n${rows.map((row) => `${row}\n`).join('')}`;
}

export function formatExamTask(task: ExamTask, view: ExamView, style: OutputStyle): string {
  const { theme } = style;
  // The files of a task with a host are in the home directory there.
  const isLocal = task.hosts.length === 0;
  const text = isLocal ? withShellPaths(task.lab.task, task.lab) : task.lab.task;
  const body = renderExamTask({ ...task, lab: { ...task.lab, task: text } }, inEnglish(style));
  return [
    theme.title(formatTaskHeading(task, view.tasks, inEnglish(style).translations)),
    formatExamClock(view, style),
    '',
    ...body,
    ...(isLocal ? renderWorkDirectory(task.directory, style) : []),
    '',
  ].join('\n');
}
