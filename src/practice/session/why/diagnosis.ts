// The diagnosis of the open lab, as `why` shows it.

import { withoutAnswer } from '../../diagnosis/phrases.ts';
import type { Diagnosis } from '../../diagnosis/types.ts';
import { labAtPage } from '../../labs/index.ts';
import { gradeOpenLab } from '../labs/grading.ts';
import { fillOpenedLab } from '../labs/selection.ts';
import { AttemptReviews } from '../review/index.ts';
import type { SessionStore } from '../sessionStore.ts';

/** Returns undefined if no lab is open, or if a check would show no diagnosis. */
export function findOpenDiagnosis(store: SessionStore): Diagnosis | undefined {
  const { opened } = store.readProgress();
  const template = opened && store.labInUse(opened.lab);
  const reviews = new AttemptReviews(store);
  const work = reviews.openWork();
  if (!opened || !template || !(opened.position || work.mayHaveStarted())) return undefined;

  const lab = fillOpenedLab(template, opened);
  const { results } = gradeOpenLab(store, opened.position ? labAtPage(lab, opened.position.page) : lab, opened);
  const diagnosis = withoutAnswer(work.diagnose(results).diagnosis);
  if (diagnosis) reviews.recordDiagnosisShown(diagnosis);
  return diagnosis;
}
