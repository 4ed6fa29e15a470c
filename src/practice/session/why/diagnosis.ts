// The diagnosis of the open lab, as `why` shows it.
import { withoutAnswer } from '../diagnosis/phrases.ts';
import type { Diagnosis } from '../diagnosis/types.ts';
import { gradeOpenLab } from '../labs/grading.ts';
import { fillOpenedLab } from '../labs/selection.ts';
import { AttemptReviews } from '../review/index.ts';
import type { SessionStore } from '../sessionStore.ts';
import type { Explanation } from './explain.ts';

/** Returns undefined if no lab is open, or if `explanation` says that all checks pass. */
export function findOpenDiagnosis(store: SessionStore, { state }: Explanation): Diagnosis | undefined {
  const { opened } = store.readProgress();
  const template = opened && store.labInUse(opened.lab);
  const reviews = new AttemptReviews(store);
  if (!opened || !template || template.incident || template.steps || state === 'healthy' || !reviews.mayHaveStarted())
    return undefined;
  const { results } = gradeOpenLab(store, fillOpenedLab(template, opened), opened);
  const diagnosis = withoutAnswer(reviews.diagnoseOpenLab(results).diagnosis);
  if (diagnosis) reviews.recordDiagnosisShown(diagnosis);
  return diagnosis;
}
