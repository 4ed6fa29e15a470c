// The custom exam screen: selects domains, competencies, previously failed labs and the time limit.
import { errorMessage } from '#lib/errors.ts';
import { type ExamSelection, type ExamDomain, domains } from '#practice/session/labs/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, backAction } from '../../frame/actions.ts';
import { SelectableList, selectAction, type ListRow } from '../../frame/list.ts';
import { Panel, panelWidth } from '../../frame/panel.tsx';
import { alignLeftRight } from '../../text/width.ts';
import { formatCount } from '../../text/inlineText.ts';
import { wrapSpans } from '../../text/wrap.ts';
import { startExam } from '../exams/start.ts';

/** Competencies that are selected together: a single one, or all of a domain. */
interface TopicItem {
  title: string;
  domain?: ExamDomain;
  competencies: readonly string[];
  labs: number;
}

/** The increment of the time limit, in minutes. */
const minutesStep = 15;

const checkbox = (all: boolean, some = false): string => (all ? '[x]' : some ? '[-]' : '[ ]');

class CustomExamState {
  readonly list: SelectableList<TopicItem | 'failed'>;
  practice = false;
  private readonly items: readonly TopicItem[];
  private readonly seed: number;
  private readonly chosen = new Set<string>();
  private isFailed = false;
  private minutes: number | undefined;
  /** A description of the exam for the current selection. `minutes` is set only if an exam can be drawn. */
  private drawn: { description: string; minutes?: number } = { description: '' };

  constructor(private readonly app: App) {
    this.seed = app.deps.now() % 1_000_000;
    const labs = app.session.labs().map(({ lab }) => lab);
    this.items = (Object.keys(domains) as ExamDomain[]).flatMap((domain): TopicItem[] => {
      const own = labs.filter((lab) => lab.domain === domain);
      const competencies = [...new Set(own.map(({ competency }) => competency))].sort();
      const single = competencies.map(
        (title): TopicItem => ({
          title,
          competencies: [title],
          labs: own.filter(({ competency }) => competency === title).length,
        }),
      );
      return own.length === 0 ? [] : [{ title: domains[domain], domain, competencies, labs: own.length }, ...single];
    });
    this.list = new SelectableList(this.rows());
    this.draw();
  }

  private isWhole = ({ competencies }: TopicItem): boolean => competencies.every((one) => this.chosen.has(one));

  private rows(): ListRow<TopicItem | 'failed'>[] {
    const width = panelWidth(this.app.size.columns) - 2;
    const rows = this.items.map((item) => {
      const some = item.competencies.some((one) => this.chosen.has(one));
      return {
        text: alignLeftRight(
          `${item.domain ? '' : '    '}${checkbox(this.isWhole(item), some)} ${item.title}`,
          ` ${formatCount(item.labs, 'lab').padStart(7)}`,
          width,
        ),
        item,
      };
    });
    return [{ text: `${checkbox(this.isFailed)} ${this.app.translate('exam.failedOnly')}`, item: 'failed' }, ...rows];
  }

  private get choice(): ExamSelection {
    const whole = this.items.filter((item) => item.domain && this.isWhole(item));
    const rest = [...this.chosen].filter((one) => !whole.some(({ competencies }) => competencies.includes(one)));
    return {
      domain: whole.flatMap(({ domain }) => domain ?? []),
      competency: rest,
      failed: this.isFailed,
      ...(this.minutes === undefined ? {} : { minutes: this.minutes }),
    };
  }

  private draw(): void {
    try {
      const { tasks, minutes, notes } = this.app.session.exam.drawn(this.seed, this.choice);
      this.drawn = {
        description: [`${formatCount(tasks.length, 'task')} in ${formatCount(minutes, 'minute')}.`, ...notes].join(' '),
        minutes,
      };
    } catch (error) {
      this.drawn = { description: errorMessage(error) };
    }
    this.list.rows = this.rows();
  }

  get footer(): string[] {
    return ['', ...wrapSpans([{ text: this.drawn.description }], panelWidth(this.app.size.columns))];
  }

  private toggle(item: TopicItem | 'failed'): void {
    if (item === 'failed') this.isFailed = !this.isFailed;
    else {
      const off = this.isWhole(item);
      for (const one of item.competencies) off ? this.chosen.delete(one) : this.chosen.add(one);
    }
  }

  actions(): Action[] {
    const { app, list, drawn, practice } = this;
    const start = (): void =>
      drawn.minutes === undefined
        ? app.showMessage(drawn.description)
        : startExam(app, 'random', drawn.minutes, { ...this.choice, seed: this.seed, practice });
    const toggle = (): void => {
      if (list.current) this.toggle(list.current);
      this.draw();
    };
    const togglePractice = (): void => {
      this.practice = !practice;
    };
    return [
      { name: 'exam.topic', keys: [' '], priority: 9, run: toggle },
      { name: 'start', keys: ['enter'], priority: 9, run: start },
      { ...selectAction, priority: undefined },
      { name: 'exam.longer', letter: '+', priority: 5, run: () => this.addMinutes(minutesStep) },
      { name: 'exam.shorter', letter: '-', priority: 5, run: () => this.addMinutes(-minutesStep) },
      { name: 'exam.practice', letter: 'p', priority: 4, run: togglePractice },
      backAction(() => app.navigate('exams')),
    ];
  }

  private addMinutes(step: number): void {
    const { minutes } = this.drawn;
    if (minutes === undefined) return;
    this.minutes = Math.max(minutesStep, Math.round(minutes / minutesStep) * minutesStep + step);
    this.draw();
  }
}

export function customExamScreen(app: App): AppScreen {
  const state = new CustomExamState(app);
  const head = (): string[] => [
    '',
    ...wrapSpans([{ text: app.translate('exam.customIntro') }], panelWidth(app.size.columns)),
    '',
    `${checkbox(state.practice)} ${app.translate('exam.practiceMode')}`,
    '',
  ];
  return {
    actions: () => state.actions(),
    view: () => (
      <Panel
        app={app}
        title={app.translate('exam.title.custom')}
        head={head()}
        list={state.list}
        footer={state.footer}
      />
    ),
    press: (key) => state.list.press(key),
  };
}
