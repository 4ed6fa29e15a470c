// Finishes an exam: grades its tasks one at a time, shows the progress, and then the results.

import { tryOr } from '#lib/errors.ts';
import { isHardExam, isTopicExam } from '#practice/progress/index.ts';
import type { App } from '../../context.ts';
import type { Action } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { Panel } from '../../frame/panel.tsx';
import { Screen } from '../../frame/screen.tsx';
import { Line } from '../../frame/text.tsx';
import { renderBar } from '../../text/glyphs.ts';
import { resultsScreen } from '../results/exam.tsx';
import { cancelExam } from './actions.ts';
import { confirmStop, describeCommands } from './commands.ts';

interface GradingProgress {
  n: number;
  of: number;
}

/** Keys are ignored during grading, because they were meant for the previous screen. `notice` says why the exam ended. */
export function finishExam(app: App, notice = ''): void {
  const steps = app.session.exam.finishing();
  const commands = describeCommands(app);
  const stopped = commands && app.translate('exam.stop.atEnd', { commands });

  // A question that is still open when time is up no longer applies.
  app.input.answer(false);
  app.closeWork();
  app.exam.stop();

  let progress: GradingProgress | undefined;
  const gradeNextTask = (): void => {
    const { done, value } = steps.next();
    if (done) app.show(resultsScreen(app, value, false, stopped));
    else {
      progress = value;
      scheduleNextTask();
    }
  };
  const scheduleNextTask = (): void =>
    app.busy(progress ? app.translate('exam.grading', { ...progress }) : '', () => {
      try {
        gradeNextTask();
      } catch (error) {
        // The exam may have been finished with `cka-lab exam finish` in the meantime.
        app.navigate('exams');
        throw error;
      }
    });
  app.show({ view: () => <Grading notice={notice} progress={progress} /> });
  scheduleNextTask();
}

function Grading({ notice, progress }: { notice: string; progress: GradingProgress | undefined }) {
  const app = useApp();
  const { size, theme } = app;
  return (
    <Screen
      label={app.translate('exam.label')}
      isGraded
      title={notice}
      actions={[]}
      about={['help.grading']}
      footer={null}
    >
      <Panel title={app.translate('exam.title.grading')} isFocused>
        <Line>{progress ? app.translate('exam.grading', { ...progress }) : ''}</Line>
        <Line>{renderBar(progress ? (progress.n - 1) / progress.of : 0, size.columns - 2, theme)}</Line>
      </Panel>
    </Screen>
  );
}

export function finishAction(app: App, priority: number): Action {
  const { tasks } = app.exam.running;
  const count = tasks.filter(({ answered }) => !answered).length;
  const flagged = tasks.filter((task) => task.flagged).map(({ n }) => n);
  const question = [
    app.translate(count === 0 || count === tasks.length ? 'exam.confirm.finish' : 'exam.confirm.finishEarly', {
      count,
    }),
    ...(flagged.length > 0 ? [app.translate('exam.confirm.flagged', { tasks: flagged.join(', ') })] : []),
  ].join(' ');
  const discardQuestion = [
    app.translate('exam.confirm.untouched'),
    ...(isHardExam(app.exam.running) || isTopicExam(app.exam.running)
      ? []
      : [app.translate('exam.confirm.lowersEstimate')]),
  ].join(' ');
  const finish = (): void => finishExam(app);
  const ask = (): void => {
    // A command that is still running may be an attempt. Finishing reports any error.
    const isUntouched =
      describeCommands(app) === '' && tryOr(() => app.session.exam.listAttempted().length === 0, false);
    if (!isUntouched) confirmStop(app, question, finish);
    else
      app.confirm(discardQuestion, () => cancelExam(app), {
        yes: app.translate('exam.confirm.discardExam'),
        other: { label: app.translate('exam.confirm.finishAnyway'), run: finish },
        no: app.translate('test.keepWorking'),
      });
  };

  return { name: 'exam.finish', key: 'finish', priority, run: ask };
}
