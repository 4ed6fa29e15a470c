// What the user can do with an exam: start it, open and mark its tasks, and finish it.

import { hardExam } from '#practice/labs/index.ts';
import { type ExamOptions, rulesOf } from '#practice/session/index.ts';
import type { App } from '../../context.ts';
import type { Action } from '../../frame/actions.ts';
import { formatLabTitle, translateSentence } from '../../text/titles.ts';
import { hasUnsavedWork } from '../lab/start.ts';
import { confirmIfRunning } from './commands.ts';

/** `limit` is undefined for a set, whose tasks decide it, and starts without a question if nothing is to be said. */
export function startExam(app: App, id: string, limit: number | undefined, chosen: ExamOptions): void {
  const options = { ...chosen, drawnAt: app.upcoming.drawnAt };
  app.upcoming.select({ kind: 'exam', id, options });

  const { notes, caveat, set } = app.session.exam.preview(id, options);
  const minutes = limit ?? set?.minutes ?? 0;
  const open = app.session.current();
  const discardsWork = hasUnsavedWork(app, open);
  const question = discardsWork
    ? app.translate(rulesOf(open).isGraded ? 'test.endForExam' : 'exam.confirm.discard', {
        title: formatLabTitle(open.lab),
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
  const notices = [
    ...notes.map((note) => translateSentence(app.deps.translations, note)),
    ...(id === hardExam.id ? [app.translate('exam.tooMuchWork')] : []),
    ...(caveat ? [app.translate(`exam.caveats.${caveat}`)] : []),
    app.translate('exam.version', { version: app.deps.getKubernetesVersion() }),
  ];
  if (limit === undefined && notes.length === 0 && !discardsWork) start();
  else app.confirm([question, ...notices].join(' '), start, { defaultsToNo: discardsWork });
}

/** Starts new tasks on a topic. `id` is its name, or `topic` for the skills in `chosen`. */
export function startSet(app: App, id: string, chosen: ExamOptions = {}): void {
  app.busy(app.translate('exam.preparing'), () => startExam(app, id, undefined, chosen));
}

/** Shows the displayed task with the exam's terminal, which stays open from one task to the next. */
export const showExamTask = (app: App): void => app.work('examTask', app.session.exam.terminal.id ?? '');

/** Displays a task. The terminal stays on its host. */
export function openTask(app: App, n: number): void {
  const { connected } = app.exam.running;
  const replacesTerminal = n !== connected && !app.session.exam.terminal.isShared;
  const open = (): void =>
    app.busy(replacesTerminal ? app.translate('exam.preparing') : '', () => {
      if (replacesTerminal) app.closeWork();
      app.session.exam.display(n);
      showExamTask(app);
    });
  if (replacesTerminal) confirmIfRunning(app, app.translate('exam.stop.connect', { n }), open);
  else open();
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

export function cancelExam(app: App): void {
  app.busy('', () => {
    // Closing the terminal ends its commands, which completes their records.
    app.closeWork();
    app.navigate('exam');
    app.session.exam.cancel();
    app.exam.stop();
    app.leaveExam('exams', app.translate('exam.canceled'));
  });
}

export function cancelAction(app: App, priority?: number): Action {
  const { exam } = app.session;
  const ask = (): void => {
    if (exam.listAttempted().length > 0) app.showMessage(app.translate('exam.cannotCancel'));
    else
      app.confirm(app.translate('exam.confirm.cancel'), () => cancelExam(app), {
        no: app.translate('test.keepWorking'),
      });
  };

  return { name: 'exam.cancel', key: 'restart', priority, run: () => app.busy('', ask) };
}
