// Starts, continues and resets labs. Prompts for confirmation if unfinished work would be lost.
import type { Lab } from '#practice/session/labs/index.ts';
import type { App } from '../../context.ts';
import type { Action } from '../../frame/actions.ts';

/** Closes the terminals, lets `prepare` replace the cluster, and shows the lab. */
export function enterLab(app: App, { id, title }: Pick<Lab, 'id' | 'title'>, prepare: () => void): void {
  app.busy(app.translate('lab.preparing', { title }), () => {
    app.closeWork();
    prepare();
    app.work('lab', id);
  });
}

export function resetAction(app: App, lab: Lab, priority?: number): Action {
  const reset = (): void => enterLab(app, lab, () => app.session.reset());
  return { name: 'lab.reset', letter: 'r', priority, run: () => app.confirm(app.translate('lab.reset'), reset) };
}

export function startLab(app: App, lab: Pick<Lab, 'id' | 'title'>): void {
  const { session } = app;
  const open = session.current();
  const begin = (): void => enterLab(app, lab, () => session.start(lab.id));
  if (session.exam.isRunning) app.showMessage(app.translate('lab.inExam'));
  else if (!open || open.solved) begin();
  else
    app.confirm(app.translate(open.lab.id === lab.id ? 'lab.restart' : 'lab.switch', { title: open.lab.title }), begin);
}

/** Continues the task if it is in progress, and otherwise starts it. */
export function openLab(app: App, lab: Pick<Lab, 'id' | 'title'>): void {
  const open = app.session.current();
  if (open?.lab.id === lab.id && !open.solved) app.busy('', () => app.work('lab', lab.id));
  else startLab(app, lab);
}
