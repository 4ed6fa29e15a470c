// The exam results screen: the score, a breakdown by domain, and a list of tasks to review.
import { useState } from 'react';
import type { ExamReport, PracticeSuggestion, TaskReport } from '#practice/session/labs/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, backAction, docsAction, homeAction } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import type { ListRow } from '../../frame/list.tsx';
import { ListScreen } from '../../frame/listScreen.tsx';
import { panelWidth } from '../../frame/screen.tsx';
import { Lines } from '../../frame/text.tsx';
import { formatClockDuration } from '../../text/duration.ts';
import { plainText } from '../../text/inlineText.ts';
import {
  describeSuggestion,
  formatReportTitle,
  formatSuggestionTitle,
  renderDomainPoints,
  renderVerdict,
} from '../../text/report.ts';
import { formatDrillTitle } from '../../text/titles.ts';
import { alignRight, fitToWidth } from '../../text/width.ts';
import { startDrills } from '../drill/start.ts';
import { announceNextItem } from '../home/itemText.ts';
import { continueDayAction, findNextItem } from '../home/today.ts';
import { disputeAction } from '../lab/result.ts';
import { startLab } from '../lab/start.ts';
import { reviewAction } from '../review/screen.tsx';
import { notesPage, statisticsPage, taskPage } from './pages.ts';

function taskRow(app: App, item: TaskReport): ListRow<Item> {
  const { theme } = app;
  const { n, title, points, earned, weight, opened, time, minutes, seen, withdrawn } = item;
  const mark = points === 100 ? theme.success('✓') : points === 0 ? theme.failure('✗') : theme.warning('~');
  const times = opened
    ? `${formatClockDuration(time)} / ${alignRight(app.translate('home.minutes', { count: minutes }), 6)}`
    : app.translate('report.task.neverOpened');
  const notes = [...(seen ? ['seen'] : []), ...(withdrawn ? ['withdrawn'] : [])];
  const note = notes.map((name) => theme.quiet(app.translate(`report.marks.${name}`))).join(' ');
  const score = `${mark} ${app.translate('report.pointsOf', { earned, weight })}`;
  return { cells: [`${String(n).padStart(2)}. ${title}`, note, score, times], item };
}

type Item = TaskReport | PracticeSuggestion;

const isPractice = (item: Item | undefined): item is PracticeSuggestion => item !== undefined && 'kind' in item;

/** The goal of a drill is too long for a row, so the drill is named as in the list of drills. */
function nameSuggestion({ session, deps: { translations } }: App, item: PracticeSuggestion): string {
  const drill = item.kind === 'drill' ? session.drills.offers().find(({ id }) => id === item.id) : undefined;
  return drill ? formatDrillTitle(translations, drill) : plainText(formatSuggestionTitle(item, translations));
}

/** The task rows, followed by recommendations for further practice. */
const listRows = (app: App, { tasks, next }: ExamReport): ListRow<Item>[] => [
  ...tasks.map((task) => taskRow(app, task)),
  ...(next.length > 0 ? [{ cells: [] }, { cells: [app.translate('report.next')] }] : []),
  ...next.map((item) => ({
    cells: [
      `${fitToWidth(app.translate(`home.kinds.${item.kind}`), 6)}  ${nameSuggestion(app, item)}`,
      describeSuggestion(item, app.deps.translations),
    ],
    isSpanning: true,
    item,
  })),
];

/** Opens a task's lab, or the recommended lab, drill or page. */
function openForPractice(app: App, item: Item): void {
  if (!isPractice(item)) startLab(app, { id: item.lab, title: item.title });
  else if (item.kind === 'drill') startDrills(app, item.id);
  else if (item.kind === 'page')
    app.docs.open(
      undefined,
      app.session.pages.all().find(({ id }) => id === item.id),
    );
  else startLab(app, item);
}

const reviewTaskAction = (app: App, { startedAt }: ExamReport, { n }: TaskReport): Action =>
  reviewAction(app, () => app.session.reviews.findExamTask(startedAt, n), 7);

function readTask(app: App, report: ExamReport, task: TaskReport): void {
  const lab = app.session.labs().find((one) => one.lab.id === task.lab)?.lab;
  const pages = lab ? app.session.pages.for(lab) : [];
  app.read({
    ...taskPage(app, task, pages),
    actions: () => [
      reviewTaskAction(app, report, task),
      disputeAction(app, task.lab, () => app.session.reviews.findExamTask(report.startedAt, task.n)),
      { name: 'results.retry', letter: 'r', priority: 6, run: () => openForPractice(app, task) },
      docsAction(() => app.docs.open(undefined, pages[0])),
    ],
  });
}

function listActions(app: App, report: ExamReport, item: Item | undefined, onNextSteps: () => void): Action[] {
  const saveReport = (): void =>
    void app.deps.saveReport(report).then(
      (path) => app.showMessage(app.translate('exam.reportSaved', { path })),
      (error: Error) => app.showMessage(app.translate('exam.reportNotSaved', { reason: error.message })),
    );
  const { notepad } = report;
  const readNotes = (): void => app.read(notesPage(app, notepad ?? ''));
  return [
    ...(item && !isPractice(item) ? [reviewTaskAction(app, report, item)] : []),
    { name: 'results.statistics', letter: 's', priority: 7, run: () => app.read(statisticsPage(app, report)) },
    { name: 'results.nextSteps', letter: 'n', priority: 5, run: onNextSteps },
    { name: 'results.save', letter: 'w', priority: 4, run: saveReport },
    { name: 'results.retry', letter: 'r', priority: 6, run: () => item && openForPractice(app, item) },
    ...(notepad ? [{ name: 'exam.notes', letter: 'e', priority: 3, run: readNotes }] : []),
  ];
}

function Results({ report, isFromList }: { report: ExamReport; isFromList: boolean }) {
  const app = useApp();
  const [next] = useState(() => findNextItem(app, { kind: 'exam', id: report.exam }));
  const [rows] = useState(() => listRows(app, report));
  const style = app.textStyle(panelWidth(app.size.columns));
  return (
    <ListScreen
      title={app.translate('exam.title.results', { title: formatReportTitle(report, style.translations) })}
      columns={['fill', 'right', 'left', 'right']}
      header={['', '', `  ${app.translate('report.columns.points')}`, app.translate('labs.columns.times')]}
      rows={rows}
      onOpen={(item) => (isPractice(item) ? openForPractice(app, item) : readTask(app, report, item))}
      actions={(item, select) => [
        continueDayAction(app, next, []),
        ...listActions(app, report, item, () => select(report.next[0] ?? item)),
        isFromList ? backAction(() => app.navigate('exams')) : homeAction(app),
      ]}
      describe={() => announceNextItem(app, next, 'c')}
    >
      <Lines lines={renderVerdict(report, style)} />
      <Lines lines={renderDomainPoints(report, style)} />
    </ListScreen>
  );
}

export const resultsScreen = (report: ExamReport, isFromList = false): AppScreen => ({
  view: () => <Results report={report} isFromList={isFromList} />,
});
