// Starts an exam after the user confirms.
import type { ExamOptions } from '#practice/session/labs/index.ts';
import type { App } from '../../context.ts';
import { openTask } from '../exam/open.ts';

export function startExam(app: App, id: string, minutes: number, chosen: ExamOptions): void {
  const options = { ...chosen, drawnAt: app.upcoming.drawnAt };
  app.upcoming.select({ kind: 'exam', id, options });
  const open = app.session.current();
  const question =
    open && !open.solved
      ? app.translate('exam.confirm.discard', { title: open.lab.title, minutes })
      : app.translate(options.practice ? 'exam.confirm.practice' : 'exam.confirm.start', { minutes });
  app.confirm(question, () =>
    app.busy(app.translate('exam.preparing'), () => {
      app.closeWork();
      const [first] = app.session.exam.start(id, options).tasks;
      // If the first task cannot be prepared, the error appears on the task list.
      app.navigate('exam');
      if (first) openTask(app, first.n);
    }),
  );
}
