// Grades the tasks of an exam one at a time and shows the progress.
import type { ExamReport } from '#practice/session/labs/index.ts';
import type { App } from '../../context.ts';
import { useApp } from '../../frame/hooks.ts';
import { Panel, panelWidth } from '../../frame/screen.tsx';
import { Line } from '../../frame/text.tsx';
import { renderBar } from '../../text/rule.ts';

interface GradingProgress {
  n: number;
  of: number;
}

/** Keys are ignored during grading, because they were meant for the previous screen. `notice` says why the exam ended. */
export function showGrading(
  app: App,
  steps: Generator<GradingProgress, ExamReport>,
  notice: string,
  showReport: (report: ExamReport) => void,
): void {
  let progress: GradingProgress | undefined;
  const gradeNextTask = (): void => {
    const { done, value } = steps.next();
    if (done) showReport(value);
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
    <Panel title={app.translate('exam.title.grading')} actions={[]} about={['help.grading']} footer={null}>
      {notice !== '' && <Line marginTop={1}>{theme.warning(notice)}</Line>}
      <Line marginTop={1}>{progress ? app.translate('exam.grading', { ...progress }) : ''}</Line>
      <Line>{renderBar(progress ? (progress.n - 1) / progress.of : 0, panelWidth(size.columns), theme)}</Line>
    </Panel>
  );
}
