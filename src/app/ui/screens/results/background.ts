// Completes a review or a diagnosis while the user already reads it.
import type { ReviewJobResult, StagedResult } from '#practice/session/review/index.ts';
import type { App } from '../../context.ts';

/** Redraws after each job, and stops when the user leaves the current screen. */
export function completeInBackground(app: App, staged: StagedResult<unknown>): void {
  const { screen } = app;
  const job = staged.nextJob();
  if (!job) return;
  const accept = (result: ReviewJobResult): void => {
    if (app.screen !== screen) return;
    staged.accept(job, result);
    app.changed();
    completeInBackground(app, staged);
  };
  // A job that fails in the background runs again here, where its error is reported.
  const runHere = (): void => {
    if (app.screen === screen) app.busy('', () => accept(staged.run(job)));
  };
  app.deps.background.runReviewJob(job).then(accept, runHere);
}
