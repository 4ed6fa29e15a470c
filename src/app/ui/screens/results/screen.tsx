// The exam report: the score, the tasks with their lost points and time, and what the exam has changed.
import { useState } from 'react';
import { addLikelyMistakes, type ExamReport, type TaskReport } from '#practice/session/index.ts';
import type { ProgressChanges } from '#practice/study/index.ts';
import { formatLocalDate } from '../../../system/localTime.ts';
import type { App, AppScreen, PagerPage } from '../../context.ts';
import { type Action, backAction, docsAction, enterAction, homeAction } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { selectAction } from '../../frame/list.tsx';
import { Screen } from '../../frame/screen.tsx';
import { formatMonthDay } from '../../text/dates.ts';
import { formatReportTitle } from '../../text/report.ts';
import { disputeAction } from '../lab/dispute.ts';
import { startLab } from '../lab/start.ts';
import { completeInBackground } from '../review/complete.ts';
import { reviewAction } from '../review/screen.tsx';
import { useSession } from '../work/useSession.ts';
import { StackedExamLayout, WideExamLayout } from './examLayout.tsx';
import { hasWideLayout } from './layout.ts';
import { type NextRow, nextPlanRow } from './next.tsx';
import { notesPage, solutionPage, statisticsPage, taskPage } from './pages.ts';

/** What the report and the pages of a task both offer. */
function listTaskActions(app: App, readReport: () => ExamReport, task: TaskReport, onDispute: () => void): Action[] {
  const { startedAt } = readReport();
  // The likely mistake may be found while a page is open.
  const readTask = (): TaskReport => readReport().tasks.find(({ n }) => n === task.n) ?? task;
  const { session } = app;
  const findAttempt = (): number | undefined => session.reviews.findExamTask(startedAt, task.n);
  const listPages = () => {
    const lab = session.labs().find((one) => one.lab.id === task.lab)?.lab;
    return lab ? session.pages.for(lab) : [];
  };
  const showPage = (own: Action['key'], page: PagerPage): void =>
    app.read({ ...page, actions: () => actions.filter(({ key }) => key !== own) });
  const showDetails = (): void => showPage('details', taskPage(app, readTask, listPages()));
  const showSolution = (): void => showPage('solution', solutionPage(app, task));
  const failed = task.results.filter(({ passed }) => !passed);
  const readFailures = (): TaskReport => ({ ...readTask(), results: failed });
  const showReasons = (): void => showPage('why', taskPage(app, readFailures, []));
  const why: Action = { name: 'result.why', key: 'why', priority: 3, run: showReasons };
  const dispute = disputeAction(app, task.lab, findAttempt);
  const startDispute = (): void => {
    onDispute();
    dispute.run?.();
  };
  const actions: Action[] = [
    enterAction(() => startLab(app, { id: task.lab, title: task.title }), 'result.practice'),
    { name: 'result.details', key: 'details', priority: 9, run: showDetails },
    { name: 'result.solution', key: 'solution', priority: 6, run: showSolution },
    ...(failed.length > 0 && task.opened ? [why] : []),
    reviewAction(app, findAttempt, 4),
    { ...dispute, priority: 5, run: startDispute },
    docsAction(() => app.docs.open(undefined, listPages()[0])),
  ];
  return actions;
}

function listReportActions(app: App, report: ExamReport, next: NextRow): Action[] {
  const saveReport = (): void =>
    void app.deps.saveReport(report).then(
      (path) => app.showMessage(app.translate('exam.reportSaved', { path })),
      (error: Error) => app.showMessage(app.translate('exam.reportNotSaved', { reason: error.message })),
    );
  const { notepad } = report;
  const readNotes = (): void => app.read(notesPage(app, notepad ?? ''));
  const notes: Action = { name: 'exam.notes', key: 'notes', run: readNotes };
  return [
    { name: 'result.analysis', key: 'showAll', priority: 3, run: () => app.read(statisticsPage(app, report)) },
    { name: 'result.continue', params: { title: next.title }, key: 'next', priority: 8, run: next.run },
    { name: 'results.save', key: 'save', run: saveReport },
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

interface ExamResultProps {
  initial: ExamReport;
  /** Returns more each time a task has been compared with its known mistakes. */
  readMistakes(): ReadonlyMap<number, string>;
  isFromList: boolean;
}

function ExamResult({ initial, readMistakes, isFromList }: ExamResultProps) {
  const app = useApp();
  const { report: graded, changes, onDispute } = useReport(initial);
  const readReport = (): ExamReport => addLikelyMistakes(graded, readMistakes());
  const report = readReport();
  const { translations } = app.deps;
  const [next] = useState(() => nextPlanRow(app, { kind: 'exam', id: report.exam }));
  const [number, setNumber] = useState(report.tasks.find(({ points }) => points < 100)?.n);
  const selected = report.tasks.find(({ n }) => n === number) ?? report.tasks[0];
  const Layout = hasWideLayout(app.size) ? WideExamLayout : StackedExamLayout;
  const actions = [
    ...(selected ? listTaskActions(app, readReport, selected, onDispute) : []),
    { ...selectAction, priority: undefined },
    ...listReportActions(app, report, next),
    isFromList ? backAction(() => app.navigate('exams')) : homeAction(app),
  ];
  return (
    <Screen
      label={app.translate('result.labels.exam')}
      isGraded
      title={formatReportTitle(report, translations)}
      note={formatMonthDay(formatLocalDate(report.at), translations)}
      actions={actions}
    >
      <Layout {...{ report, changes, selected }} onSelect={({ n }) => setNumber(n)} />
    </Screen>
  );
}

export function resultsScreen(app: App, report: ExamReport, isFromList = false): AppScreen {
  const mistakes = app.session.reviews.openLikelyMistakes(report);
  return {
    isOrigin: true,
    view: () => <ExamResult initial={report} readMistakes={mistakes.read} isFromList={isFromList} />,
    shown: () => completeInBackground(app, mistakes),
  };
}
