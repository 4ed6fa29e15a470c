// The exam results screen: the score, a breakdown by domain, and a list of tasks to review.
import type { ExamReport, GroupScore, PracticeSuggestion, TaskReport } from '#practice/session/labs/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, backAction, docsAction } from '../../frame/actions.ts';
import { SelectableList, selectAction, type ListRow } from '../../frame/list.ts';
import { Panel, panelWidth } from '../../frame/panel.tsx';
import { formatClockDuration } from '../../text/duration.ts';
import { renderBar } from '../../text/bar.ts';
import type { Theme } from '../../text/theme.ts';
import { alignLeftRight } from '../../text/width.ts';
import { plainText } from '../../text/inlineText.ts';
import { wrapSpans } from '../../text/wrap.ts';
import { startDrills } from '../drill/start.ts';
import { startLab } from '../lab/start.ts';
import { reviewAction } from '../review/screen.tsx';
import { statisticsPage, notesPage, taskPage } from './pages.ts';

/** Formats the right end of a row: the points, and the time used next to the target time. */
const formatRowSummary = (mark: string, points: string, time: string): string =>
  ` ${mark} ${points.padEnd(12)}${time.padStart(16)}`;

function taskRow(
  { n, title, points, earned, weight, opened, time, minutes }: TaskReport,
  width: number,
  theme: Theme,
): string {
  const mark = points === 100 ? theme.success('✓') : points === 0 ? theme.failure('✗') : theme.warning('~');
  return alignLeftRight(
    `${String(n).padStart(2)}. ${title}`,
    formatRowSummary(
      mark,
      `${earned} of ${weight}`,
      opened ? `${formatClockDuration(time)} / ${`${minutes} min`.padStart(6)}` : 'never opened',
    ),
    width,
  );
}

type Item = TaskReport | PracticeSuggestion;

const isPractice = (item: Item | undefined): item is PracticeSuggestion => item !== undefined && 'kind' in item;

const practiceRow = ({ kind, title, why }: PracticeSuggestion, width: number): string =>
  alignLeftRight(`${kind.padEnd(6)} ${plainText(title)}`, ` ${why}`, width);

/** The task rows, followed by recommendations for further practice. */
const rowsOf = ({ tasks, next }: ExamReport, width: number, theme: Theme): ListRow<Item>[] => [
  ...tasks.map((task) => ({ text: taskRow(task, width, theme), item: task })),
  ...(next.length > 0 ? [{ text: '' }, { text: 'Practice next' }] : []),
  ...next.map((practice) => ({ text: practiceRow(practice, width), item: practice })),
];

/** A domain's bar is green if the whole exam would be passed with the same percentage. */
function domainRow({ name, earned, weight, percent }: GroupScore, pass: number, width: number, theme: Theme): string {
  const style = percent >= pass ? theme.success : theme.failure;
  const bar = renderBar(percent / 100, width < 100 ? 10 : 30, theme, style);
  return alignLeftRight(name, `${bar}${`${earned} of ${weight}`.padStart(12)}${`${percent}%`.padStart(5)}`, width);
}

function trendOf(change: number | undefined): string {
  if (change === undefined) return '';
  return change === 0
    ? ', the same as your previous exam'
    : `, ${change > 0 ? 'up' : 'down'} ${Math.abs(change)} from your previous exam`;
}

function headOf(
  { score, pass, passed, change, domains, time, duration: all }: ExamReport,
  { theme, size }: App,
): string[] {
  const width = panelWidth(size.columns);
  return [
    '',
    ...wrapSpans(
      [
        { text: passed ? '✓ PASSED ' : '✗ NOT PASSED ', style: passed ? theme.success : theme.failure },
        { text: ` ${score} of 100 points`, style: theme.strong },
        {
          text: ` (${pass} to pass)${trendOf(change)}. Time: ${formatClockDuration(time)} of ${formatClockDuration(all)}.`,
        },
      ],
      width,
    ),
    '',
    ...domains.map((domain) => domainRow(domain, pass, width, theme)),
    '',
    theme.quiet(alignLeftRight('', formatRowSummary(' ', 'points', 'time /  target'), width)),
  ];
}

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
  app.read(
    taskPage(task, pages, app.theme, () => [
      reviewTaskAction(app, report, task),
      { name: 'results.retry', letter: 'r', keys: ['f5'], priority: 6, run: () => openForPractice(app, task) },
      docsAction(() => app.docs.open(undefined, pages[0])),
    ]),
  );
}

export function resultsScreen(app: App, report: ExamReport): AppScreen {
  const list = new SelectableList<Item>(rowsOf(report, panelWidth(app.size.columns) - 2, app.theme), (width) =>
    rowsOf(report, width, app.theme),
  );

  const saveReport = (): void =>
    void app.deps.saveReport(report).then(
      (path) => app.showMessage(app.translate('exam.reportSaved', { path })),
      (error: Error) => app.showMessage(app.translate('exam.reportNotSaved', { reason: error.message })),
    );

  const actions = (): Action[] => {
    const item = list.current;
    const { notepad } = report;
    const readNotes = (): void => app.read(notesPage(notepad ?? '', app.theme));
    return [
      {
        name: 'open',
        keys: ['enter'],
        priority: 9,
        run: () => item && (isPractice(item) ? openForPractice(app, item) : readTask(app, report, item)),
      },
      { ...selectAction, priority: undefined },
      ...(item && !isPractice(item) ? [reviewTaskAction(app, report, item)] : []),
      {
        name: 'results.statistics',
        letter: 's',
        keys: ['f2'],
        priority: 7,
        run: () => app.read(statisticsPage(report, app.theme)),
      },
      { name: 'results.nextSteps', letter: 'n', keys: ['f3'], priority: 5, run: () => list.choose(isPractice) },
      { name: 'results.save', letter: 'w', keys: ['f4'], priority: 4, run: saveReport },
      { name: 'results.retry', letter: 'r', keys: ['f5'], priority: 6, run: () => item && openForPractice(app, item) },
      ...(notepad ? [{ name: 'exam.notes', letter: 'e', keys: ['f7'], priority: 3, run: readNotes }] : []),
      backAction(() => app.navigate('exams')),
    ];
  };

  return {
    actions,
    view: () => (
      <Panel
        app={app}
        title={app.translate(report.practice ? 'exam.title.practiceResults' : 'exam.title.results', {
          title: report.title,
        })}
        head={headOf(report, app)}
        list={list}
      />
    ),
    press: (key) => list.press(key),
  };
}
