// Opens the sandbox or a tutorial. They share the sandbox cluster, unless the tutorial has its own.
import type { App } from '../../context.ts';
import { formatLeaveQuestion, hasUnsavedWork } from '../lab/start.ts';
import { runOrAsk } from '../tutorial/conflict.ts';

/** Opens the user's sandbox cluster, after confirmation if an unsolved lab is open. */
export function openSandbox(
  app: App,
  enter = (): void => app.busy(app.translate('app.opening'), () => app.work('sandbox', 'sandbox')),
  refusal = 'home.sandboxInExam',
): void {
  const { session } = app;
  const open = session.current();
  const leave = (): void => {
    app.closeWork();
    session.stop();
    enter();
  };
  if (session.exam.isRunning) app.showMessage(app.translate(refusal));
  else if (hasUnsavedWork(app, open))
    app.confirmDiscard(formatLeaveQuestion(app, open, 'lab.stop'), () => app.busy(app.translate('app.opening'), leave));
  else if (open || session.tutorial.isOnOwnCluster) leave();
  else enter();
}

/** Resumes a tutorial where the user left off. Without an ID, opens the one in progress, or else the next one. */
export const openTutorial = (app: App, id?: string): void =>
  openSandbox(
    app,
    () =>
      runOrAsk(app, app.translate('app.opening'), () => {
        const { tutorial } = app.session;
        const wanted = tutorial.find(id);
        if (!wanted.hasOwnCluster && !tutorial.isPossible) throw new Error(app.translate('tutorial.impossible'));
        // Closing a terminal saves its output, which a new tutorial then clears.
        const isStarted = tutorial.list().some((one) => one.tutorial.id === wanted.id && one.state === 'started');
        if (wanted.hasOwnCluster || !isStarted) app.closeWork();
        tutorial.enter(id);
        app.work('tutorial', `tutorial/${tutorial.current().lab.id}`);
      }),
    'home.tutorialInExam',
  );
