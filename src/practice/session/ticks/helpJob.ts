// Prepares the diagnosis and the hints for a state of the open lab, in another process. It takes no lock and saves nothing.
import { runCancelable, WorkBudget } from '#lib/sim/index.ts';
import { findHintSteps, needsGrade } from '../hints/choose.ts';
import { loadRecordedWork, maxHintWork, mayHaveStarted, previewDiagnosis } from '../review/diagnosis.ts';
import { RecordedAttempt } from '../review/grading.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';
import type { HelpJob, PreparedHelp } from './helpTypes.ts';

export function runHelpJob(store: SessionStore, job: HelpJob): PreparedHelp {
  const { lab, state, eventCount, results } = job;
  const words = store.translations?.();
  if (!store.attempts || !words) throw new SessionError('Attempts are not recorded here.');

  const attempt = new RecordedAttempt(store, store.attempts, job.attempt, { eventCount, live: state });
  return runCancelable(() => {
    const budget = new WorkBudget(maxHintWork);
    const saved = job.diagnosis ?? previewDiagnosis(store, attempt, results);
    if (!job.needsSearches) return { diagnosis: saved };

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
      budget,
      loadWork: () => loadRecordedWork(store, attempt),
    });
    return { diagnosis: saved, searches };
  });
}
