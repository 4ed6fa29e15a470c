// What the exam report offers for one task: its hints, its solution, its result, and finishing it as a lab.

import { groupByItem } from '#practice/labs/items/results.ts';
import { listChainHints, listResultHints } from '#practice/session/hints/result.ts';
import type { ExamReport, RevealedHint, TaskReport } from '#practice/session/index.ts';
import { hintAt } from '#practice/session/labs/help.ts';
import type { App } from '../../context.ts';
import { type Action, backAction } from '../../frame/actions.ts';
import { formatSpokenDuration } from '../../text/duration.ts';
import { markOfPoints } from '../../text/glyphs.ts';
import { formatReportedTitle } from '../../text/report.ts';
import { type TextStyle, wrapText } from '../../text/textStyle.ts';
import { describeWrongHost } from '../../text/wrongHost.ts';
import { renderChecks, renderItems, renderLostPassages } from '../lab/help.ts';
import { readSolution } from '../lab/solution.ts';
import { goBack, openLab, openRepair } from '../lab/start.ts';
import type { HelpPart } from '../work/fit.ts';
import type { HintSource } from './hints.tsx';
import { listLessonRows, type NextRow } from './next.tsx';
import { describeTime } from './summary.tsx';
import { taskResultScreen } from './task.tsx';

export interface ReportedTask {
  app: App;
  report: ExamReport;
  /** Returns more once the task has been diagnosed. */
  readTask(): TaskReport;
}

export const findAttempt = ({ app, report, readTask }: ReportedTask): number | undefined =>
  app.session.reviews.findExamTask(report.startedAt, readTask().n);

export const renderWrongHost = ({ deps, size }: App, task: TaskReport): HelpPart[] =>
  task.wrongHost ? [{ lines: [...wrapText(describeWrongHost(task, deps.translations), size.columns - 2), ''] }] : [];

/** A task that was not attempted shows no checks, so its passages are listed together. */
export function renderSkippedPassages(app: App, { attempted, passages, results }: TaskReport): HelpPart[] {
  const lines = attempted ? [] : renderLostPassages(passages, results, app.textStyle(app.size.columns - 2));
  return lines.length > 0 ? [{ lines }] : [];
}

export function renderTaskGrading(task: TaskReport, isDiagnosed: boolean, style: TextStyle): HelpPart[] {
  const { passages } = task;
  const items = groupByItem(task.text, task.results);
  return items
    ? renderItems(items, { total: task.weight, isDiagnosed, passages }, style)
    : renderChecks(task.results, { isDiagnosed, passages }, style);
}

/** `read` collects the IDs of the hints that the user sees. */
export function listTaskHints(subject: ReportedTask, read: Set<string>): HintSource | undefined {
  const { app, readTask } = subject;
  const { translations } = app.deps;
  const reveal = (number: number): RevealedHint | undefined => {
    const { diagnosis, chain, hosts: [host = 'base'] = [] } = readTask();
    const hints = diagnosis
      ? listResultHints(diagnosis, translations)
      : chain && listChainHints(chain, host, translations);
    return hints && hintAt(hints, number);
  };

  const { opened, attempted, points, lab, title } = readTask();
  if (!opened || points >= 100) return undefined;
  return {
    readFirst: () => (attempted ? reveal(1) : undefined),
    onShown: ({ ids = [] }) => {
      for (const id of ids) read.add(id);
    },
    reveal(number) {
      const hint = reveal(number);
      if (hint) app.session.reviews.recordAnswerShown(lab);
      return hint;
    },
    goBack: (command) => goBack(app, { id: lab, title }, findAttempt(subject), command),
  };
}

/** A solved task restarts, unless it is in progress. */
export function finishAsLab({ app, report, readTask }: ReportedTask, hintsRead: ReadonlySet<string>): NextRow {
  const { n, lab, title } = readTask();
  const { repairs } = app.session.reviews;
  const lost = repairs.list(report.startedAt).find(({ task }) => task === n);
  const run = (): void => {
    if (lost) openRepair(app, lost, [...hintsRead]);
    else openLab(app, { id: lab, title });
  };

  const isUnfinished = (lost?.isAttempted && !lost.isSolved) || repairs.isInProgress({ lab });
  const name = isUnfinished ? 'result.finish' : 'result.startLab';
  return { kind: 'lab', title: app.translate(name), action: name, run };
}

export function examSolutionAction(subject: ReportedTask): Action {
  const { app, readTask } = subject;
  const task = readTask();
  const title = app.translate('report.task.title', { n: task.n, title: formatReportedTitle(task) });
  const run = (): void => readSolution(app, title, () => app.session.solutions.ofExamTask(task, findAttempt(subject)));
  return { name: 'lab.solution', key: 'solution', priority: 6, run };
}

/** `onShown` continues the search for the mistakes. */
export function showTaskResult(subject: ReportedTask, dispute: Action, onShown: () => void): void {
  const { app } = subject;
  const task = subject.readTask();
  const { screen } = app;
  const hintsRead = new Set<string>();
  const { time, minutes, points, earned, weight, attempted, withdrawn, seen } = task;
  const verdict = app.translate(attempted ? `result.verdicts.${markOfPoints(points)}` : 'result.verdicts.skipped', {
    time: formatSpokenDuration(time, app.deps.translations),
  });
  const note = withdrawn ? 'report.task.withdrawn' : seen ? 'result.notes.seen' : undefined;
  const score = [app.translate('report.task.points', { earned, weight }), note && app.translate(note)];
  app.show(
    taskResultScreen(app, {
      label: app.translate('work.labels.exam'),
      isGraded: true,
      title: app.translate('report.task.title', { n: task.n, title: formatReportedTitle(task) }),
      summary: {
        value: points,
        mark: markOfPoints(points),
        verdict,
        lines: [
          score.filter(Boolean).join(' · '),
          describeTime(app, { time, target: minutes * 60_000, isUnsolved: points < 100 }),
        ],
      },
      task: task.text,
      // The findings would reveal the faults of a task that the user may still want to solve.
      results: attempted ? task.results : [],
      renderPreface: () => [...renderWrongHost(app, task), ...renderSkippedPassages(app, task)],
      readPassages: () => subject.readTask().passages,
      hasPoints: false,
      weight,
      hints: listTaskHints(subject, hintsRead),
      attempt: attempted ? findAttempt(subject) : undefined,
      next: [finishAsLab(subject, hintsRead), ...listLessonRows(app, 'exam', task.lab)],
      actions: [examSolutionAction(subject), dispute, backAction(() => app.show(screen), 'back', ['left'])],
      onShown,
    }),
  );
}
