// The task list of the exam in progress, with each task's marks, weight, host, time and opening words.
import type { ExamTask } from '#practice/session/labs/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, backAction, docsAction } from '../../frame/actions.ts';
import { SelectableList, selectAction, type ListRow } from '../../frame/list.ts';
import { Panel, panelWidth } from '../../frame/panel.tsx';
import type { KeyPress } from '../../screen/keyboard.ts';
import { confirmFinishExam } from './finish.ts';
import { openTask } from './open.ts';
import { formatTaskTable } from './taskText.ts';

/** Digits typed within this many milliseconds form one number. */
const multiDigitTimeout = 1000;

class TasksState {
  readonly list = new SelectableList<ExamTask>([]);
  private typed = { digits: '', at: 0 };

  constructor(private readonly app: App) {
    app.exam.enter();
    this.list.rows = this.rows();
    this.list.choose(({ n }) => n === app.exam.running.current);
  }

  private get table(): ReturnType<typeof formatTaskTable> {
    const { exam, size, theme } = this.app;
    return formatTaskTable(exam.running.tasks, (task) => exam.timeOf(task), panelWidth(size.columns) - 2, theme);
  }

  rows(): ListRow<ExamTask>[] {
    const { rows } = this.table;
    return this.app.exam.running.tasks.map((item, index) => ({ text: rows[index] as string, item }));
  }

  get head(): string[] {
    const { tasks } = this.app.exam.running;
    const answered = tasks.filter((task) => task.answered).length;
    const flagged = tasks.filter((task) => task.flagged).length;
    return [
      this.app.translate('exam.summary', { count: tasks.length, done: answered, flagged }),
      '',
      this.app.theme.quiet(`  ${this.table.head}`),
    ];
  }

  actions(): Action[] {
    const { app } = this;
    const { exam } = app.session;
    const { practice, state } = app.exam.running;
    const n = this.list.current?.n ?? 1;
    return [
      { name: 'open', keys: ['enter'], priority: 9, run: () => this.open(n) },
      { ...selectAction, priority: undefined },
      { name: 'exam.number', keyLabel: '0-9' },
      { name: 'exam.flag', letter: 'f', keys: ['f2'], priority: 7, run: () => this.change('', () => exam.flag(n)) },
      { name: 'exam.done', letter: 'd', keys: ['f3'], priority: 7, run: () => this.change('', () => exam.markDone(n)) },
      { name: 'exam.notes', letter: 'e', keys: ['f7'], priority: 4, run: () => app.navigate('notepad') },
      docsAction(() => app.docs.open()),
      {
        name: state === 'paused' ? 'exam.resume' : 'exam.pause',
        letter: 'p',
        priority: practice ? 6 : undefined,
        run: () => this.togglePause(),
      },
      {
        name: 'exam.finish',
        letter: 'x',
        keys: ['f9'],
        priority: 8,
        run: () => confirmFinishExam(app, app.exam.running),
      },
      backAction(() => app.navigate('home'), 'home'),
    ];
  }

  press(key: KeyPress): void {
    if (!this.list.press(key) && /^\d$/.test(key.text)) this.jump(key.text);
  }

  /** Selects the task with the typed number. A digit typed quickly after another extends the number. */
  private jump(digit: string): void {
    const now = this.app.deps.now();
    const goesOn = now - this.typed.at < multiDigitTimeout;
    const numbers = goesOn ? [this.typed.digits + digit, digit] : [digit];
    const digits = numbers.find((number) => this.app.exam.running.tasks.some(({ n }) => n === Number(number)));
    this.typed = { digits: digits ?? '', at: now };
    if (digits) this.list.choose(({ n }) => n === Number(digits));
  }

  /** Toggles the pause. Pausing suspends the exam's clusters, so the terminal must be closed first. */
  private togglePause(): void {
    const { app } = this;
    const { exam } = app.session;
    const { practice, state } = app.exam.running;
    if (!practice) app.showMessage(app.translate('exam.cannotPause'));
    else if (state === 'paused') this.change(app.translate('exam.resuming'), () => exam.resume());
    else
      this.change(app.translate('exam.pausing'), () => {
        app.closeWork();
        exam.pause();
      });
  }

  private open(n: number): void {
    if (this.app.exam.running.state === 'paused') this.app.showMessage(this.app.translate('exam.isPaused'));
    else openTask(this.app, n);
  }

  private change(message: string, action: () => unknown): void {
    this.app.busy(message, () => {
      action();
      this.app.exam.refresh();
    });
  }
}

export function examScreen(app: App): AppScreen {
  const state = new TasksState(app);
  return {
    isOfExam: true,
    actions: () => state.actions(),
    view: () => {
      state.list.rows = state.rows();
      return <Panel app={app} title={app.translate('exam.title.tasks')} head={state.head} list={state.list} />;
    },
    press: (key) => state.press(key),
  };
}
