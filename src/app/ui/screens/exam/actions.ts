// What the user can do with an exam: start it, open and mark its tasks, and finish it.
import type { ExamOptions } from '#practice/session/index.ts';
import type { App } from '../../context.ts';
import type { Action } from '../../frame/actions.ts';
import { hasUnsavedWork } from '../lab/start.ts';

export function startExam(app: App, id: string, minutes: number, chosen: ExamOptions): void {
  const options = { ...chosen, drawnAt: app.upcoming.drawnAt };
  app.upcoming.select({ kind: 'exam', id, options });
  const open = app.session.current();
  const question = hasUnsavedWork(app, open)
    ? app.translate(open.mode === 'test' ? 'test.endForExam' : 'exam.confirm.discard', {
        title: open.lab.title,
        minutes,
      })
    : app.translate(options.practice ? 'exam.confirm.practice' : 'exam.confirm.start', { minutes });
  const start = (): void =>
    app.busy(app.translate('exam.preparing'), () => {
      app.closeWork();
      const [first] = app.session.exam.start(id, options).tasks;
      // If the first task cannot be prepared, the error appears on the task list.
      app.navigate('exam');
      if (first) openTask(app, first.n);
    });
  app.confirm(question, start);
}

/** Opens a task, preparing it on first use. */
export function openTask(app: App, n: number): void {
  app.busy(app.translate('exam.preparing'), () => {
    if (n !== app.exam.running.current) app.closeWork();
    app.session.exam.open(n);
    app.work('examTask', `exam/${n}`);
  });
}

export function changeExam(app: App, message: string, action: () => unknown): void {
  app.busy(message, () => {
    action();
    app.exam.refresh();
  });
}

/** Flags task `n` or marks it as done. The names select the labels. */
export const markActions = (app: App, n: number, flagName = 'exam.flag', doneName = 'exam.done'): Action[] => [
  { name: flagName, key: 'flag', priority: 7, run: () => changeExam(app, '', () => app.session.exam.flag(n)) },
  { name: doneName, key: 'answered', priority: 7, run: () => changeExam(app, '', () => app.session.exam.markDone(n)) },
];
