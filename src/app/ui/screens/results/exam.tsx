// The exam report: the score, the tasks that lost points first, and the hint for the selected one.

import { useMemo, useState } from 'react';
import { isTopicExam, listLossesFirst } from '#practice/progress/index.ts';
import type { ProgressChanges } from '#practice/progress/study/index.ts';
import type { SavedDiagnosis } from '#practice/review/record.ts';
import { listLostPassages } from '#practice/session/exams/passages.ts';
import { addDiagnoses, type ExamReport, type TaskReport } from '#practice/session/index.ts';
import { formatLocalDate } from '../../../system/localTime.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, backAction, docsAction, enterAction, homeAction } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { List, type ListRow, selectAction } from '../../frame/list.tsx';
import { isWide, Panel, panelRows } from '../../frame/panel.tsx';
import { bodyHeight, Screen } from '../../frame/screen.tsx';
import { Lines } from '../../frame/text.tsx';
import { renderCodeLines } from '../../text/code.ts';
import { formatMonthDay } from '../../text/dates.ts';
import { formatClockDuration } from '../../text/duration.ts';
import { markOfPoints, renderMark } from '../../text/glyphs.ts';
import {
  describeKindCaveat,
  formatReportedTitle,
  formatReportTitle,
  hasVerdict,
  renderAnalysis,
  renderDomainPoints,
} from '../../text/report.ts';
import { renderScoreScale, renderTargetBar, targetColumnOf } from '../../text/scales.ts';
import { renderSlipNotes } from '../../text/slips.ts';
import { wrapText } from '../../text/textStyle.ts';
import { alignRight } from '../../text/width.ts';
import { disputeAction } from '../lab/dispute.ts';
import { joinParts, optionalRank } from '../work/fit.ts';
import { useSession } from '../work/useSession.ts';
import { completeInBackground } from './background.ts';
import {
  examSolutionAction,
  findAttempt,
  finishAsLab,
  listTaskHints,
  type ReportedTask,
  renderSkippedPassages,
  renderTaskGrading,
  renderWrongHost,
  showTaskResult,
} from './examTask.ts';
import { allChecksAction, PartsPanel, useResultHint } from './hints.tsx';
import { listLessonRows, nextPlanRow } from './next.tsx';
import { describeExamChanges, renderSummary, type Summary } from './summary.tsx';

function summarize(
  app: App,
  { exam, score, pass, passed, tasks, time }: ExamReport,
  changes: ProgressChanges,
): Summary {
  const { theme } = app;
  const isSet = isTopicExam({ exam });
  const name = !hasVerdict({ exam }) ? 'none' : passed ? 'passed' : 'failed';
  const solved = { count: tasks.filter(({ points }) => points === 100).length, total: tasks.length };
  return {
    value: score,
    mark: name,
    verdict: app.translate(`result.exam.verdicts.${isSet ? 'set' : name}`, {
      count: Math.abs(Math.floor(score) - pass),
    }),
    lines: [
      app.translate('result.exam.solved', { ...solved, minutes: Math.ceil(time / 60_000) }),
      describeExamChanges(app, changes),
    ],
    ...(!isSet && {
      renderSide: (width: number) => [
        '',
        ...renderScoreScale(score, passed ? theme.success : theme.accent, app.textStyle(width)),
      ],
    }),
  };
}

const barWidth = 34;

function toRow(app: App, task: TaskReport): ListRow<number> {
  const { theme } = app;
  const { n, attempted, points, earned, weight, time, minutes, withdrawn, seen, repaired } = task;
  const note = withdrawn || seen ? ` ${app.translate(`report.marks.${withdrawn ? 'withdrawn' : 'seen'}`)}` : '';
  const spent = attempted ? formatClockDuration(time) : app.translate('result.columns.skipped');
  const cells = [
    String(n),
    attempted || repaired ? renderMark(markOfPoints(repaired ? 100 : points), theme) : '-',
    formatReportedTitle(task) + note,
    `${earned}/${weight}`,
    repaired ? app.translate('report.task.repaired') : spent,
    attempted && isWide(app.size) ? renderTargetBar(time / 60_000 / minutes, barWidth, theme, theme.accent) : '',
  ];
  return { item: n, cells, isFinished: points === 100 || repaired };
}

function TaskList({
  tasks,
  height,
  ...list
}: {
  tasks: readonly TaskReport[];
  selected: number;
  onSelect(n: number): void;
  height: number;
}) {
  const app = useApp();
  const label = (name: string): string => app.translate(`result.columns.${name}`);
  const target = isWide(app.size) ? alignRight(label('target'), targetColumnOf(barWidth) + 3) : '';
  const hidden =
    tasks.length + 1 + panelRows > height ? app.translate('result.exam.taskCount', { count: tasks.length }) : '';
  return (
    <Panel title={app.translate('report.tasks')} note={hidden} isFocused>
      <List
        {...list}
        rows={tasks.map((task) => toRow(app, task))}
        columns={['right', 'left', 'fill', 'right', 'right', 'left']}
        header={['', '', '', label('points'), label('time'), target]}
        height={height - panelRows}
      />
    </Panel>
  );
}

function listReportActions(app: App, report: ExamReport): Action[] {
  const { notepad } = report;
  const save = (): void =>
    void app.deps.saveReport(report).then(
      (path) => app.showMessage(app.translate('exam.reportSaved', { path })),
      (error: Error) => app.showMessage(app.translate('exam.reportNotSaved', { reason: error.message })),
    );
  const read = (key: string, render: (width: number) => string[]) => (): void =>
    app.read({ title: app.translate(key), lines: (width) => ['', ...render(width)] });
  const readNotes = read('report.notes', (width) =>
    renderCodeLines((notepad ?? '').trimEnd().split('\n'), width, app.theme, 'text'),
  );
  const readAnalysis = read('report.analysis', (width) =>
    [renderDomainPoints, renderAnalysis].flatMap((render) => render(report, app.textStyle(width))),
  );
  const goOn = (): void =>
    app.busy(app.translate('app.opening'), () => nextPlanRow(app, { kind: 'exam', id: report.exam }).run());
  const notes: Action = { name: 'exam.notes', key: 'notes', run: readNotes };
  return [
    { name: 'result.analysis', keys: ['tab'], priority: 1, run: readAnalysis },
    { name: 'lab.next', key: 'next', run: goOn },
    { name: 'results.save', key: 'save', run: save },
    ...(notepad ? [notes] : []),
  ];
}

/** The report and its changes. They are read again once the user has started a dispute, which can withdraw a task. */
function useReport(initial: ExamReport) {
  const { session } = useApp();
  const [isDisputed, setDisputed] = useState(false);
  const readChanges = (): ProgressChanges => session.progress.changesOf({ kind: 'exam', at: initial.at });
  const [first] = useState(() => ({ report: initial, changes: readChanges() }));
  const [current] = useSession(first, () =>
    isDisputed ? { report: session.exam.report(initial.number), changes: readChanges() } : undefined,
  );
  return { ...current, onDispute: () => setDisputed(true) };
}

/**
 * Marks the tasks that are repaired by now. Whenever the user returns from another repair, the selection follows it. Once all
 * are repaired, Enter leads to Home unless the user selects a task.
 */
function useRepairs({ startedAt, tasks }: ExamReport) {
  const [{ repaired, first, lab }] = useSession<{
    repaired: number[];
    first?: number | undefined;
    lab?: string | undefined;
  }>({ repaired: [] }, (session) => ({
    lab: session.current()?.lab.id,
    repaired: session.reviews.repairs.list(startedAt).flatMap(({ task, isRepaired }) => (isRepaired ? task : [])),
    first: session.reviews.repairs.findFirst(startedAt)?.task,
  }));
  const state = JSON.stringify([repaired, lab]);
  const [chosen, setChosen] = useState<{ n: number; state: string }>();

  const marked = listLossesFirst(tasks.map((task) => ({ ...task, repaired: repaired.includes(task.n) })));
  return {
    tasks: marked,
    n: chosen?.state === state ? chosen.n : (first ?? marked[0]?.n ?? 1),
    select: (n: number) => setChosen({ n, state }),
    isAtEnd: chosen?.state !== state && first === undefined && repaired.length > 0,
  };
}

function listTaskActions(subject: ReportedTask, onDispute: () => void, onShown: () => void): Action[] {
  const { app, readTask } = subject;
  const { lab, results, opened } = readTask();
  const { run, ...rest } = disputeAction(app, lab, () => findAttempt(subject));
  const dispute: Action = {
    ...rest,
    run() {
      onDispute();
      run?.();
    },
  };
  const openDocs = (): void => {
    const { diagnosis, passages } = readTask();
    const passage = diagnosis?.gap?.passage ?? listLostPassages(passages, results)[0];
    const found = app.session.labs().find((one) => one.lab.id === lab)?.lab;
    app.docs.open(undefined, passage ?? (found && app.session.pages.for(found)[0]));
  };
  return [
    { ...selectAction, priority: 4 },
    {
      name: 'result.task',
      keys: ['right'],
      priority: 7,
      run: () => app.busy(app.translate('app.opening'), () => showTaskResult(subject, dispute, onShown)),
    },
    ...(opened ? [allChecksAction(app, results)] : []),
    dispute,
    { ...docsAction(openDocs), priority: undefined },
  ];
}

interface ExamResultProps {
  initial: ExamReport;
  /** Returns more each time a task has been diagnosed. */
  readMistakes(): ReadonlyMap<number, SavedDiagnosis>;
  onShown(): void;
  back: Action;
  /** Names the commands that the end of the exam has stopped, if any. */
  notice: string;
}

/** Names the slips that recur, and those that have stopped. They are read again when another task has been diagnosed. */
function useSlipNotes(report: ExamReport, diagnosed: number): string[] {
  const app = useApp();
  const slips = useMemo(
    () => ({ diagnosed, ...app.session.progress.slipsOfExam(report.at) }),
    [app, report, diagnosed],
  );
  return renderSlipNotes(slips, false, app.textStyle(app.size.columns - 4)).slice(0, Math.floor(app.size.rows / 12));
}

function ExamResult({ initial, readMistakes, onShown, back, notice }: ExamResultProps) {
  const app = useApp();
  const { report, changes, onDispute } = useReport(initial);
  const { tasks, n, select, isAtEnd } = useRepairs(report);

  // A withdrawn task is no longer the first to repair, but stays selected.
  const dispute = (): void => {
    select(n);
    onDispute();
  };
  const readTask = (): TaskReport =>
    addDiagnoses({ ...report, tasks }, readMistakes()).tasks.find((one) => one.n === n) as TaskReport;
  const subject = { app, report, readTask };
  const task = readTask();
  const [hintsRead] = useState(() => new Set<string>());
  const { help, actions: hintActions } = useResultHint(listTaskHints(subject, hintsRead), n);
  const style = app.textStyle(app.size.columns - 2);
  const lessons = useMemo(
    () => (task.attempted ? [] : listLessonRows(app, 'exam', task.lab)),
    [app, task.attempted, task.lab],
  );
  const skipped = [
    app.translate('result.exam.skipped'),
    ...lessons.map(({ title }) => `${title} ${app.theme.quiet('(→)')}`),
  ];
  const checks = task.attempted
    ? renderTaskGrading(task, help !== undefined, style)
    : [{ lines: skipped }, ...renderSkippedPassages(app, task)];
  const parts = help
    ? [...help.render(style), ...[{ lines: [''] }, ...checks].map(({ lines }) => ({ lines, rank: optionalRank }))]
    : checks;
  const noticeLines = notice ? wrapText(notice, app.size.columns - 4).slice(0, 3) : [];
  const slipNotes = useSlipNotes(report, readMistakes().size);
  const kindCaveat = describeKindCaveat(report, app.deps.translations);
  const caveat = kindCaveat ? wrapText(kindCaveat, app.size.columns - 4) : [];
  const summary = [...renderSummary(app, summarize(app, report, changes)), ...caveat, ...slipNotes, ...noticeLines];
  const room = bodyHeight(app.size) - summary.length;

  // The list keeps its height while the selection moves, and gives way only to a repair.
  const detailRows = help && !help.series?.action ? panelRows + joinParts(help.render(style)).length : 0;
  const listHeight = Math.max(
    panelRows + 3,
    Math.min(panelRows + 1 + tasks.length, room - Math.max(detailRows, panelRows + 5)),
  );
  const finish = finishAsLab(subject, hintsRead);
  const actions = [
    isAtEnd ? enterAction(() => app.navigate('home'), 'home') : enterAction(finish.run, finish.action),
    ...listTaskActions(subject, dispute, onShown),
    ...hintActions.filter(({ key }) => key !== 'docs'),
    examSolutionAction(subject),
    ...listReportActions(app, report),
    back,
  ];
  const { translations } = app.deps;
  return (
    <Screen
      label={app.translate('work.labels.exam')}
      isGraded
      title={formatReportTitle(report, translations)}
      note={formatMonthDay(formatLocalDate(report.at), translations)}
      actions={actions}
    >
      <Lines lines={summary} marginLeft={2} />
      <TaskList tasks={tasks} selected={n} onSelect={select} height={listHeight} />
      <PartsPanel
        title={app.translate('result.exam.about', { n, title: help?.title ?? app.translate('check.heading') })}
        note={help?.note}
        parts={[...renderWrongHost(app, task), ...parts]}
        height={room - listHeight}
        moreKey="→"
      />
    </Screen>
  );
}

export function resultsScreen(app: App, report: ExamReport, isFromList = false, notice = ''): AppScreen {
  const mistakes = app.session.reviews.openExamDiagnoses(report);
  const shown = (): void => completeInBackground(app, mistakes);
  const back = isFromList ? backAction(() => app.navigate('exams')) : homeAction(app);
  return {
    isOrigin: true,
    shown,
    view: () => (
      <ExamResult initial={report} readMistakes={mistakes.read} onShown={shown} back={back} notice={notice} />
    ),
  };
}
