// An exam task in the working view: its host, text, marks and navigation. The task's topic is deliberately not shown.
import type { ExamTask } from '#practice/session/labs/index.ts';
import type { App, AppScreen } from '../../context.ts';
import type { Action } from '../../frame/actions.ts';
import type { TextStyle } from '../../text/textStyle.ts';
import { workScreen } from '../work/screen.tsx';
import { type Assignment, WorkScreenState } from '../work/state.ts';
import { markActions, openTask } from './actions.ts';
import { finishAction } from './grading.tsx';
import { formatTaskHeading, formatTaskText, renderExamTask } from './taskText.ts';

class TaskAssignment implements Assignment {
  constructor(private readonly app: App) {}

  private get shown(): ExamTask {
    return this.app.exam.current as ExamTask;
  }

  get title(): string {
    return formatTaskHeading(this.shown, this.app.exam.running.tasks, this.app.deps.translations);
  }

  get text(): string {
    return formatTaskText(this.shown, this.app.deps.translations);
  }

  lines(style: TextStyle): readonly string[] {
    return renderExamTask(this.shown, style);
  }

  compactLines(style: TextStyle, height: number): readonly string[] {
    const withTitles = renderExamTask(this.shown, style, 'titles');
    return withTitles.length <= height ? withTitles : renderExamTask(this.shown, style, 'none');
  }

  follow(task: number, line: string): void {
    this.app.session.exam.reach(task, line);
    openTask(this.app, task);
  }

  readonly about = ['help.examTask'];

  actions(): Action[] {
    const { app } = this;
    const { n, flagged, answered } = this.shown;
    return [
      ...markActions(app, n, flagged ? 'exam.unflag' : 'exam.flag', answered ? 'exam.unmark' : 'exam.done'),
      { name: 'exam.previous', letter: 'p', keys: ['f5'], priority: 5, run: () => this.step(-1) },
      { name: 'exam.tasks', letter: 'l', keys: ['f6'], priority: 8, run: () => app.navigate('exam') },
      { name: 'exam.next', letter: 'n', keys: ['f7'], priority: 9, run: () => this.step(1) },
      { name: 'exam.notes', letter: 'e', priority: 3, run: () => app.navigate('notepad') },
      finishAction(app, 2),
    ];
  }

  private step(by: -1 | 1): void {
    const { tasks } = this.app.exam.running;
    const next = tasks[tasks.indexOf(this.shown) + by];
    if (next) openTask(this.app, next.n);
    else this.app.showMessage(this.app.translate(by > 0 ? 'exam.lastTask' : 'exam.firstTask'));
  }
}

/** The screen for the current exam task. */
export function examTaskScreen(app: App): AppScreen {
  app.exam.enter();
  const work = new WorkScreenState(app, new TaskAssignment(app), 'exam');
  return workScreen(app, work, { isOfExam: true, shown: () => app.exam.refresh() });
}
