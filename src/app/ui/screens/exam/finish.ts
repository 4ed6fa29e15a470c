// Finishes an exam on request or when time is up.
import type { App } from '../../context.ts';
import type { Action } from '../../frame/actions.ts';
import { resultsScreen } from '../results/screen.tsx';
import { showGrading } from './grading.tsx';

export function finishExam(app: App, notice = ''): void {
  const steps = app.session.exam.finishing();
  app.closeWork();
  app.exam.stop();
  showGrading(app, steps, notice, (report) => app.show(resultsScreen(report)));
}

export function finishAction(app: App, priority: number): Action {
  const count = app.exam.running.tasks.filter(({ answered }) => !answered).length;
  const question = app.translate(count === 0 ? 'exam.confirm.finish' : 'exam.confirm.finishEarly', { count });
  return { name: 'exam.finish', letter: 'x', priority, run: () => app.confirm(question, () => finishExam(app)) };
}
