// Grades and diagnoses the open lab, and chooses the source of its hints.
import { WorkBudget } from '#lib/sim/index.ts';
import { hidesCauseOf, hidesFault } from '../../diagnosis/hidden.ts';
import type { Translations } from '../../i18n/index.ts';
import { type CheckResult, isCrossed, type Lab } from '../../labs/index.ts';
import type { Opened } from '../../progress/index.ts';
import type { SavedDiagnosis } from '../../review/record.ts';
import { gradeOpenLab } from '../labs/grading.ts';
import { maxHintWork } from '../review/diagnosis.ts';
import type { OpenWork } from '../review/openWork.ts';
import type { SessionStore } from '../sessionStore.ts';
import { orderHints } from './order.ts';
import { followBackup } from './sources/backup.ts';
import { followHiddenFault } from './sources/hiddenFault.ts';
import { followIncident, followWrittenFault } from './sources/incident.ts';
import { followOwnWork } from './sources/ownWork.ts';
import { followOpenItems, followWrittenHints } from './sources/task.ts';
import type { HintContext, HintSearches, HintSeries, HintSteps, TaskContext } from './types.ts';

/** The user's own work comes before the task's fault. Returns undefined if a step's own hints apply. */
export function findHintSteps(context: HintContext): HintSteps | undefined {
  const { lab, results, diagnosis } = context;
  if (lab.incident) return followBackup(context) ?? followIncident(context);

  const ofWork = followBackup(context) ?? (diagnosis && !diagnosis.isHidden && followOwnWork(context, diagnosis));
  if (ofWork || lab.steps) return ofWork || undefined;

  const isHidden = diagnosis?.isHidden ?? hidesCauseOf(lab, results.filter(isCrossed));
  return isHidden ? followHiddenFault(context) : followOpenItems(context);
}

/** What another process has found out about the present state. */
export interface KnownHelp {
  results: readonly CheckResult[];
  diagnosis?: SavedDiagnosis | undefined;
  searches?: HintSearches | undefined;
}

/** The cause of a lab's fault is found from its failed checks. An incident has its symptom instead. */
export const needsGrade = (lab: Lab, mayHaveStarted: boolean): boolean =>
  mayHaveStarted || (hidesFault(lab) && !lab.incident);

/** Without `words`, and on a real cluster, the hints do not follow the user's work. Returns undefined for those of a step. */
export function chooseHints(
  store: SessionStore,
  work: OpenWork,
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
    budget: new WorkBudget(maxHintWork),
    withState: (use) => store.withCluster(({ state }) => use(state)),
  };
  if (!words || opened.real) {
    const ofFault = lab.incident && followWrittenFault(task);
    return lab.steps ? undefined : orderHints(task, ofFault ?? followWrittenHints(task));
  }

  const mayHaveStarted = lab.steps !== undefined || work.mayHaveStarted();
  const { results = [] } = needsGrade(lab, mayHaveStarted) ? (known ?? gradeOpenLab(store, lab, opened)) : {};
  const budget = new WorkBudget(maxHintWork);
  const { diagnosis, hasStarted = false } = mayHaveStarted ? work.diagnose(results, known?.diagnosis) : {};

  const context: HintContext = {
    ...task,
    results,
    budget,
    words,
    diagnosis,
    hasStarted,
    isChecked: work.isChecked(),
    loadWork: () => work.load(),
  };
  const steps = findHintSteps(context);
  return steps && orderHints(context, steps);
}
