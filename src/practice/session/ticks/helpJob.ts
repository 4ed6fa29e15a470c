// Prepares the diagnosis and the hints for a state of the open lab, in another process. It takes no lock and saves nothing.
import { runCancelable } from '#lib/sim/index.ts';
import { findHintSteps, needsGrade } from '../hints/choose.ts';
import { findStandingChangesOf, loadWork, mayHaveStarted, previewDiagnosis } from '../review/diagnosis.ts';
import { RecordedAttempt } from '../review/grading.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';
import type { HelpJob, PreparedHelp } from './helpTypes.ts';

export function runHelpJob(store: SessionStore, job: HelpJob): PreparedHelp {
  const { lab, state, eventCount, results } = job;
  const words = store.translations?.();
  if (!store.attempts || !words) throw new SessionError('Attempts are not recorded here.');

  const attempt = new RecordedAttempt(store, store.attempts, job.attempt, { eventCount, live: state });
  return runCancelable(() => {
    const saved = job.diagnosis ?? previewDiagnosis(store, attempt, results);
    const { diagnosis, hasStarted } = saved;
    const searches = {};

    // The hints are discarded, because they also depend on the language and on what the user has read by then.
    findHintSteps({
      lab,
      results: needsGrade(lab, mayHaveStarted(attempt)) ? results : [],
      opened: { before: attempt.record.setup.before },
      pages: store.pages(),
      searches,
      withState: (use) => use(state),
      words,
      diagnosis,
      hasStarted,
      isChecked: false,
      loadStart: () => loadWork(store, attempt)?.task.start,
      findStandingChanges: () => (hasStarted ? findStandingChangesOf(store, attempt) : undefined),
    });
    return { diagnosis: saved, searches };
  });
}
