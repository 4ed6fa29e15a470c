// The list of available exams and previous attempts.
import type { ExamSummary, ExamRecord } from '#practice/session/labs/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, backAction } from '../../frame/actions.ts';
import { SelectableList, selectAction, type ListRow } from '../../frame/list.ts';
import { Panel, panelWidth } from '../../frame/panel.tsx';
import { formatClockDuration } from '../../text/duration.ts';
import type { Theme } from '../../text/theme.ts';
import { alignLeftRight, fitToWidth } from '../../text/width.ts';
import { wrapSpans } from '../../text/wrap.ts';
import { resultsScreen } from '../results/screen.tsx';
import { startExam } from './start.ts';
import { formatLocalTime } from '../../../system/localTime.ts';

type Item = 'draw' | { offer: ExamSummary } | { record: ExamRecord; number: number };

function offerRow(offer: ExamSummary, width: number): ListRow<Item> {
  const best = offer.unseen ? 'unseen' : offer.best === undefined ? 'not taken' : `best ${offer.best} of 100`;
  return { text: alignLeftRight(offer.title, `${offer.minutes} min  ${best.padStart(15)}`, width), item: { offer } };
}

function recordRow(record: ExamRecord, number: number, width: number, theme: Theme): ListRow<Item> {
  const verdict = record.score >= record.pass ? theme.success('passed') : theme.failure('not passed');
  return {
    text: alignLeftRight(
      `${formatLocalTime(record.at)}  ${record.practice ? 'practice: ' : ''}${record.title}`,
      `${record.score} of 100, ${fitToWidth(verdict, 10)}  ${formatClockDuration(record.time)}`,
      width,
    ),
    item: { record, number },
  };
}

class ExamsState {
  readonly list: SelectableList<Item>;
  practice = false;

  constructor(private readonly app: App) {
    const { exam } = app.session;
    const [offers, reports] = [exam.offers(), exam.reports()];
    const rows = (width: number): ListRow<Item>[] => {
      const past = reports.map((record, index) => recordRow(record, index + 1, width, app.theme));
      return [
        ...offers.map((offer) => offerRow(offer, width)),
        { text: 'Custom exam', item: 'draw' },
        ...(past.length > 0 ? [{ text: '' }, { text: 'Previous attempts' }, ...past.reverse()] : []),
      ];
    };
    this.list = new SelectableList<Item>(rows(panelWidth(app.size.columns) - 2), rows);
  }

  /** The description of the selected item. */
  get description(): string {
    const { current } = this.list;
    if (current === 'draw') return 'Choose domains, competencies, or labs that you failed, and set a time limit.';
    if (!current || 'record' in current) return '';
    const { tasks, there, unseen } = current.offer;
    if (tasks === undefined) return 'The tasks are selected at random when the exam starts.';
    if (unseen) return `${tasks} unseen tasks. They become labs after you finish this exam. Take it last.`;
    const others = tasks - (there ?? 0);
    return others === 0
      ? `${tasks} tasks.`
      : `${tasks} tasks. ${others} unavailable ${others === 1 ? 'lab is' : 'labs are'} replaced from the same domain.`;
  }

  actions(): Action[] {
    const { app, list } = this;
    const togglePractice = (): void => {
      this.practice = !this.practice;
    };
    return [
      { name: 'open', keys: ['enter'], priority: 9, run: () => list.current && this.open(list.current) },
      selectAction,
      { name: 'exam.practice', letter: 'p', priority: 5, run: togglePractice },
      backAction(() => app.navigate('home'), 'home'),
    ];
  }

  private open(item: Item): void {
    const { app, practice } = this;
    if (item === 'draw') {
      app.navigate('draw');
      return;
    }
    if ('record' in item) {
      app.show(resultsScreen(app, app.session.exam.report(item.number)));
      return;
    }
    startExam(app, item.offer.id, item.offer.minutes, { practice });
  }
}

export function examsScreen(app: App): AppScreen {
  const state = new ExamsState(app);
  const head = (): string[] => [
    '',
    ...wrapSpans([{ text: app.translate('exam.intro') }], panelWidth(app.size.columns)),
    '',
    `[${state.practice ? 'x' : ' '}] ${app.translate('exam.practiceMode')}`,
    '',
  ];
  const footer = (): string[] => ['', ...wrapSpans([{ text: state.description }], panelWidth(app.size.columns))];
  return {
    actions: () => state.actions(),
    view: () => (
      <Panel app={app} title={app.translate('exam.title.list')} head={head()} list={state.list} footer={footer()} />
    ),
    press: (key) => state.list.press(key),
  };
}
