// Starts a lab from its initial state. Prompts for confirmation if unfinished work would be lost.
import type { Lab } from '#practice/session/labs/index.ts';
import type { App } from '../../context.ts';

export function startLab(app: App, { id, title }: Pick<Lab, 'id' | 'title'>): void {
  const { session } = app;
  const open = session.current();
  const begin = (): void =>
    app.busy(app.translate('lab.preparing', { title }), () => {
      app.closeWork();
      session.start(id);
      app.work('lab', id);
    });
  if (session.exam.isRunning) app.showMessage(app.translate('lab.inExam'));
  else if (!open || open.solved) begin();
  else if (open.lab.id === id) app.confirm(app.translate('lab.restart', { title: open.lab.title }), begin);
  else app.confirm(app.translate('lab.switch', { title: open.lab.title }), begin);
}
