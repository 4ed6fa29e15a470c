// Starts a round of drills.
import type { DrillRound } from '#practice/session/index.ts';
import type { App } from '../../context.ts';

/** `round` is the name of a drill, a group, `mixed` or `missed`, or an earlier round whose missed drills to retry. */
export const startDrills = (app: App, round: string | DrillRound): void =>
  app.busy(app.translate('drills.preparing'), () => {
    if (typeof round === 'string') app.session.drills.start(round, app.upcoming.drawnAt);
    else app.session.drills.retry(round);
    app.closeWork();
    app.work('drill', 'drill');
  });
