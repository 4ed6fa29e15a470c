// Completes a review or a diagnosis while the user already reads it.
import type { ReviewJob, ReviewJobResult, StagedResult } from '#practice/session/review/index.ts';
import type { App } from '../../context.ts';

interface CompletionOptions {
  screen?: App['screen'];
  onAccepted?: () => void;
  runJob?: (job: ReviewJob) => Promise<ReviewJobResult>;
}

/** Redraws after each job, and stops when the user leaves the current screen, unless that is the open task. */
export function completeInBackground(app: App, staged: StagedResult<unknown>, options: CompletionOptions = {}): void {
  const { screen = app.screen, onAccepted, runJob = (job) => app.deps.background.runReviewJob(job) } = options;
  const isOpen = (): boolean => screen === app.screen || screen === app.working?.screen;
  const job = staged.nextJob();
  if (!job) return;
  const accept = (result: ReviewJobResult): void => {
    if (!isOpen()) {
      staged.acceptLate?.(job, result);
      return;
    }
    staged.accept(job, result);
    app.changed();
    onAccepted?.();
    if (isOpen()) completeInBackground(app, staged, { ...options, screen });
  };
  // A job that fails in the background runs again here, where its error is reported.
  const runHere = (): void => {
    if (isOpen()) app.busy('', () => accept(staged.run(job)));
  };
  runJob(job).then(accept, runHere);
}
