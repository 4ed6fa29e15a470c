// Grades the tasks of an exam one at a time and shows the progress.
import type { ExamReport } from '#practice/session/labs/index.ts';
import type { App } from '../../context.ts';
import { panelWidth } from '../../frame/panel.tsx';
import { Rows } from '../../frame/rows.tsx';
import { renderBar } from '../../text/bar.ts';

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
  app.show({
    view: () => <GradingView app={app} notice={notice} progress={progress} />,
    actions: () => [],
    about: ['help.grading'],
  });
  scheduleNextTask();
}

function GradingView({ app, notice, progress }: { app: App; notice: string; progress: GradingProgress | undefined }) {
  const { size, theme } = app;
  const lines = [
    ...(notice === '' ? [] : [theme.warning(notice), '']),
    ...(progress ? [app.translate('exam.grading', { ...progress })] : ['']),
    renderBar(progress ? (progress.n - 1) / progress.of : 0, panelWidth(size.columns), theme),
  ];
  const header = app.header(app.translate('exam.title.grading'));
  return <Rows height={size.rows} rows={[header, '', ...lines.map((line) => ` ${line}`)]} />;
}
