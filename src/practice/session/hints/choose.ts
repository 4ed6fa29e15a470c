// Grades and diagnoses the open lab, and chooses the source of its hints.
import { hidesCauseOf, hidesFault } from '../../diagnosis/hidden.ts';
import type { Translations } from '../../i18n/index.ts';
import { type CheckResult, isCrossed, type Lab } from '../../labs/index.ts';
import type { Opened } from '../../progress/index.ts';
import { gradeOpenLab } from '../labs/grading.ts';
import type { AttemptReviews } from '../review/index.ts';
import type { SessionStore } from '../sessionStore.ts';
import { orderHints } from './order.ts';
import { followBackup } from './sources/backup.ts';
import { followHiddenFault, repairedSteps } from './sources/hiddenFault.ts';
import { followIncident, followOpenFault } from './sources/incident.ts';
import { followOwnWork } from './sources/ownWork.ts';
import { followOpenItems, followWrittenHints } from './sources/task.ts';
import type { HintContext, HintSearches, HintSeries, HintSteps, TaskContext } from './types.ts';

/** The user's own work comes before the task's fault. Returns undefined if a step's own hints apply. */
export function findHintSteps(context: HintContext): HintSteps | undefined {
  const { lab, results, diagnosis } = context;
  const ofWork = followBackup(context) ?? (diagnosis && !diagnosis.isHidden && followOwnWork(context, diagnosis));
  if (ofWork || lab.steps) return ofWork || undefined;
  if (lab.incident) return followIncident(context, lab.incident);

  const isHidden = diagnosis?.isHidden ?? hidesCauseOf(lab, results.filter(isCrossed));
  return isHidden ? followHiddenFault(context) : followOpenItems(context);
}

export type HintReviews = Pick<
  AttemptReviews,
  'mayHaveStarted' | 'diagnoseOpenLab' | 'isChecked' | 'loadOpenStart' | 'findStandingChanges'
>;

/** What another process has found out about the present state. */
export interface KnownHelp {
  results: readonly CheckResult[];
  searches?: HintSearches | undefined;
}

/** The cause of a lab's fault is found from its failed checks. An incident has its symptom instead. */
export const needsGrade = (lab: Lab, mayHaveStarted: boolean): boolean =>
  mayHaveStarted || (hidesFault(lab) && !lab.incident);

/** Without `words`, and on a real cluster, the hints do not follow the user's work. Returns undefined for those of a step. */
export function chooseHints(
  store: SessionStore,
  reviews: HintReviews,
  lab: Lab,
  opened: Opened,
  words: Translations | undefined,
  known?: KnownHelp,
): HintSeries | undefined {
  const task: TaskContext = {
    lab,
    opened,
    results: [],
    pages: store.pages(),
    searches: known?.searches,
    withState: (use) => store.withCluster(({ state }) => use(state)),
  };
  if (!words || opened.real) {
    const ofFault = lab.incident && (followOpenFault(task, lab.incident) ?? repairedSteps);
    return lab.steps ? undefined : orderHints(task, ofFault ?? followWrittenHints(task));
  }

  const mayHaveStarted = lab.steps !== undefined || reviews.mayHaveStarted();
  const { results = [] } = needsGrade(lab, mayHaveStarted) ? (known ?? gradeOpenLab(store, lab, opened)) : {};
  const { diagnosis, hasStarted = false } = mayHaveStarted ? reviews.diagnoseOpenLab(results) : {};

  const context: HintContext = {
    ...task,
    results,
    words,
    diagnosis,
    hasStarted,
    isChecked: reviews.isChecked(),
    loadStart: () => reviews.loadOpenStart(),
    findStandingChanges: () => (hasStarted ? reviews.findStandingChanges() : undefined),
  };
  const steps = findHintSteps(context);
  return steps && orderHints(context, steps);
}
