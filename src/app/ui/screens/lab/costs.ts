// States what a check, a hint and the solution cost, and how the result of a check has counted.
import type { LabCheck, LabCosts, OpenLab } from '#practice/session/labs/index.ts';
import type { TaskOutcome } from '#practice/study/index.ts';
import type { App } from '../../context.ts';
import { formatClockDuration } from '../../text/duration.ts';

/** Fits one row of 80 columns. Empty if nothing is at stake. */
export function describeCosts(app: App, { check, available, hint, solution, isUnseen }: LabCosts): string {
  if (check === 'none') return '';
  if (available === 0) return app.translate('lab.costs.spent');
  if (!isUnseen) return app.translate('lab.costs.repeat');
  return [
    app.translate(`lab.costs.${check}`),
    ...(hint > 0 ? [app.translate('lab.costs.hint', { count: hint })] : []),
    ...(solution > 0 ? [app.translate('lab.costs.solution', { count: solution })] : []),
  ].join(' ');
}

function describeSolve(app: App, { help, isResubmission }: TaskOutcome, { lab, timeUsed }: OpenLab): string {
  if (help.solution) return app.translate('lab.outcome.solution');
  if (help.hints > 0) return app.translate('lab.outcome.hints', { count: help.hints });
  const spare = lab.minutes * 60_000 - timeUsed;
  const time = formatClockDuration(Math.abs(spare));
  const pace = app.translate(spare < 0 ? 'lab.outcome.over' : 'lab.outcome.under', { time });
  return app.translate(isResubmission ? 'lab.outcome.resubmission' : 'lab.outcome.unaided', { pace });
}

/** Call after the check, with the lab as it is then. */
export function describeOutcome(app: App, { withheld, passed }: LabCheck, open: OpenLab): string {
  if (withheld) return app.translate('lab.outcome.free');
  if (open.retry) return passed ? app.translate('lab.outcome.retry') : '';
  const outcome = app.session.outcome();
  // A lab stays solved if the user breaks it afterward.
  if (!outcome || outcome.isSolved !== passed) return '';
  const { isSolved, isUnseen, isResubmission, help, counted: count, returnsTomorrow } = outcome;
  const weight = isSolved ? 'lab.outcome.counts' : 'lab.outcome.submitted';
  return [
    ...(isSolved ? [describeSolve(app, outcome, open)] : []),
    ...(isSolved && isUnseen && isResubmission && !help.solution ? [app.translate('lab.outcome.fixes')] : []),
    ...(isSolved && returnsTomorrow ? [app.translate('lab.outcome.returns')] : []),
    app.translate(isUnseen ? weight : 'lab.outcome.repeat', { count }),
  ].join(' ');
}
