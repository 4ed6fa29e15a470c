// States what follows from a check in practice and from a test, and lets the user dispute a result.
import type { LabScore, OpenLab } from '#practice/session/labs/index.ts';
import type { App } from '../../context.ts';
import type { Action } from '../../frame/actions.ts';
import { formatClockDuration } from '../../text/duration.ts';

/** Call after the check, with the lab as it is then. */
export function describeCheck(app: App, { passed }: LabScore, { lab, timeUsed, retry, helped }: OpenLab): string {
  if (!passed) return '';
  if (retry) return app.translate('lab.outcome.retry');
  if (helped)
    return app.translate(app.session.progress.returnsTomorrow(lab.id) ? 'lab.outcome.returns' : 'lab.outcome.solution');
  const spare = lab.minutes * 60_000 - timeUsed;
  return app.translate(spare < 0 ? 'lab.outcome.over' : 'lab.outcome.under', {
    time: formatClockDuration(Math.abs(spare)),
  });
}

export function describeSubmission(app: App, { passed }: LabScore, { lab }: OpenLab): string {
  const { isEvidence } = app.session.progress.describeTest(lab.id);
  const keys = [isEvidence ? 'test.counts' : 'test.notNew', ...(passed ? [] : ['test.continues'])];
  return keys.map((key) => app.translate(key)).join(' ');
}

function toggleDispute(app: App, attemptName: string): void {
  const { disputes } = app.session.reviews;
  const attempt = disputes.find(attemptName);
  const { isWithdrawn, points } = attempt;
  const restore = (): void => {
    disputes.setWithdrawn(attempt, false);
    app.showMessage(app.translate('dispute.restored'));
  };
  const withdraw = (): void => {
    const name = app.deps.saveDispute(disputes.buildReport(attempt));
    if (points !== undefined) disputes.setWithdrawn(attempt, true);
    app.showMessage(app.translate(points === undefined ? 'dispute.saved' : 'dispute.withdrawn', { name }));
  };
  const question = isWithdrawn ? 'dispute.restore' : points === undefined ? 'dispute.save' : 'dispute.withdraw';
  app.confirm(app.translate(question), () => app.busy('', isWithdrawn ? restore : withdraw));
}

/** `findAttempt` returns undefined if there is no record. The lab's latest result is then used. */
export const disputeAction = (app: App, lab: string, findAttempt: () => number | undefined): Action => ({
  name: 'dispute',
  letter: 'x',
  run: () => app.busy('', () => toggleDispute(app, String(findAttempt() ?? lab))),
});
