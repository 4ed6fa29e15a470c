// Starts, continues and resets labs, tests and repairs. Prompts for confirmation if work would be lost or a test would end.
import type { Lab } from '#practice/labs/index.ts';
import { finalCheckItem } from '#practice/progress/study/index.ts';
import { type LostExamTask, type OpenLab, rulesOf } from '#practice/session/index.ts';
import type { App } from '../../context.ts';
import type { Action } from '../../frame/actions.ts';
import { formatLabTitle } from '../../text/titles.ts';

/** Closes the terminals, lets `prepare` replace the cluster, and shows the lab. */
export function enterLab(app: App, lab: Pick<Lab, 'id' | 'title'>, prepare: () => void): void {
  app.busy(app.translate('lab.preparing', { title: formatLabTitle(lab) }), () => {
    app.closeWork();
    prepare();
    app.work('lab', app.session.opened().lab.id);
  });
}

function resetLab(app: App, lab: Lab): void {
  app.confirmDiscard(app.translate('lab.reset'), () => enterLab(app, lab, () => app.session.reset()));
}

export const resetAction = (app: App, lab: Lab): Action => ({
  name: 'lab.reset',
  key: 'restart',
  run: () => resetLab(app, lab),
});

/**
 * Continues an attempt from the state before a command, or with 0 starts its lab again. Leaving the open attempt for an
 * earlier state of itself needs no confirmation, because its record stays.
 */
export function goBack(app: App, lab: Pick<Lab, 'id' | 'title'>, attempt: number | undefined, command: number): void {
  const { reviews } = app.session;
  if (attempt === undefined || command === 0) {
    startLab(app, lab);
    return;
  }

  // The terminals must stay open if the number is wrong.
  reviews.validateRetry(attempt, command);
  const retry = (): void => reviews.retry(attempt, command, app.translate('review.earlierCommands'));
  if (attempt === reviews.findCurrent()) enterLab(app, lab, retry);
  else startLab(app, lab, retry);
}

export function goBackInOpenLab(app: App, command: number): void {
  const { lab } = app.session.opened();
  if (command === 0) resetLab(app, lab);
  else goBack(app, lab, app.session.reviews.findCurrent(), command);
}

/** Takes the key that inserts the commands of any other repair. */
export function listGoBackActions(command: number | undefined, run: (command: number) => void): Action[] {
  return command === undefined ? [] : [{ name: 'hints.goBack', key: 'insert', priority: 10, run: () => run(command) }];
}

export const hasUnsavedWork = ({ session }: App, open: OpenLab | undefined): open is OpenLab & { solved: false } =>
  open !== undefined && session.hasUnsavedWork();

/** Stops the open lab and returns to the user's sandbox cluster. */
export function stopAction(app: App, open: OpenLab, onStopped: () => void): Action {
  const stop = (): void =>
    app.busy('', () => {
      app.closeWork();
      app.session.stop();
      onStopped();
    });
  const question = formatLeaveQuestion(app, open, 'lab.stop');
  return {
    name: 'labs.stop',
    key: 'finish',
    run: () => (hasUnsavedWork(app, open) ? app.confirmDiscard(question, stop) : stop()),
  };
}

/** The question before the open lab is left. `key` is that for practice. */
export const formatLeaveQuestion = (app: App, open: OpenLab, key: string): string =>
  app.translate(rulesOf(open).isGraded ? `${open.kind}.end` : key, { title: formatLabTitle(open.lab) });

export function startLab(
  app: App,
  lab: Pick<Lab, 'id' | 'title'>,
  start = (): unknown => app.session.start(lab.id),
): void {
  const { session } = app;
  const open = session.current();
  const begin = (): void => enterLab(app, lab, start);
  if (session.exam.isRunning) app.showMessage(app.translate('lab.inExam'));
  else if (!hasUnsavedWork(app, open)) begin();
  else app.confirmDiscard(formatLeaveQuestion(app, open, open.lab.id === lab.id ? 'lab.restart' : 'lab.switch'), begin);
}

/** Continues the test if it is in progress, and otherwise starts it. The user's first test is introduced. */
export function openTest(app: App, task: Pick<Lab, 'id' | 'title'>): void {
  const open = app.session.current();
  const start = (): void => startLab(app, task, () => app.session.startTest(task.id));
  const labels = { title: app.translate('test.introTitle'), yes: app.translate('actions.start.label') };
  if (open?.lab.id === task.id && open.kind === 'test')
    app.busy(app.translate('app.opening'), () => app.work('lab', task.id));
  else if (app.session.progress.isBeforeFirstTest) app.confirm(app.translate('test.intro'), start, labels);
  else start();
}

/** Continues the final check that is in progress, or else starts one. */
export function openFinalCheck(app: App): void {
  const open = app.session.current();
  const { id } = finalCheckItem;
  if (open?.kind === 'finalCheck') app.busy('', () => app.work('lab', open.lab.id));
  else startLab(app, { id, title: app.translate(`drills.groups.${id}`) }, () => app.session.finalChecks.start());
}

/** Continues the task if it is in progress, and otherwise starts it. */
export function openLab(app: App, lab: Pick<Lab, 'id' | 'title'>): void {
  const open = app.session.current();
  if (open?.lab.id === lab.id && !open.solved) app.busy(app.translate('app.opening'), () => app.work('lab', lab.id));
  else startLab(app, lab);
}

/** Resumes the task if it is in progress, and otherwise opens it from where the user stopped in the exam. */
export function openRepair(app: App, lost: LostExamTask, hintsRead: readonly string[] = []): void {
  const { repairs } = app.session.reviews;
  const open = (): void => {
    repairs.open(lost, app.translate('review.earlierCommands'));
    if (hintsRead.length > 0) app.session.reviews.recordHintsOfResult(hintsRead);
  };
  if (!repairs.isInProgress(lost)) startLab(app, { id: lost.lab, title: lost.title }, open);
  else
    app.busy(app.translate('app.opening'), () => {
      open();
      app.work('lab', lost.lab);
    });
}
