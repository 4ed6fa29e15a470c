// The row of the home screen that leads back to the lost tasks of an exam.
import type { App } from '../../context.ts';
import { resultsScreen } from '../results/exam.tsx';
import type { RepairsRow } from './rows.ts';

export function findRepairsRow(app: App): RepairsRow | undefined {
  const { exam, reviews } = app.session;
  const open = exam.isRunning ? undefined : reviews.repairs.findOpen();
  return (
    open && {
      kind: app.translate('home.kinds.exam'),
      title: app.translate('home.repairs.title'),
      right: app.translate('result.repairs.count', { repaired: open.repaired, total: open.total }),
      isOfToday: reviews.repairs.isOfToday(open.next),
      about: app.translate('home.repairs.about'),
      run: () =>
        app.busy(app.translate('app.opening'), () => app.show(resultsScreen(app, exam.report(open.next.examNumber)))),
    }
  );
}
