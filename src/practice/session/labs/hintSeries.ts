// Chooses the hints for the present state of the open lab.
import { workHostOf } from '#cluster/state.ts';
import { runCancelable } from '#lib/sim/index.ts';
import type { Translations } from '../../i18n/index.ts';
import { type CheckResult, checkStatusOf, type IncidentPlan, type Lab, type Opened } from '../../labs/index.ts';
import {
  type HintSeries,
  listChainHints,
  listDiagnosisHints,
  listHiddenHints,
  listRequirementHints,
} from '../diagnosis/hints.ts';
import { findOpenFault } from '../incidents/hints.ts';
import type { AttemptReviews } from '../review/index.ts';
import type { SessionStore } from '../sessionStore.ts';
import { findFailureChain } from '../why/failure.ts';
import { gradeOpenLab } from './grading.ts';

const noEvidenceHints = [
  'The evidence of the original causes is gone. Check your work.',
  'If something still fails, look for Pods that need to be restarted.',
  'Look for side effects of your own changes. `cka-lab review` lists your commands.',
];

const toSeries = (key: string, texts: readonly string[]): HintSeries => ({
  key,
  hints: texts.map((text) => ({ text })),
});

function findChainHints(
  store: SessionStore,
  words: Translations,
  lab: Lab,
  results: readonly CheckResult[],
): HintSeries | undefined {
  return store.withCluster(({ state }) => {
    const chain = findFailureChain(state, lab, results);
    return chain && listChainHints(chain, workHostOf(state).name, words);
  });
}

/** For an incident whose chain reaches no cause. */
function listFaultHints(store: SessionStore, plan: IncidentPlan): HintSeries {
  const fault = store.withCluster((cluster) =>
    runCancelable(() => findOpenFault(cluster, plan, workHostOf(cluster.state).name)),
  );
  return toSeries(`fault ${fault?.id}`, fault?.hints ?? noEvidenceHints);
}

/** They are the lab's own hints until the user has changed something. */
export function chooseHints(
  store: SessionStore,
  reviews: AttemptReviews,
  lab: Lab,
  opened: Opened,
  words: Translations | undefined,
): HintSeries {
  if (lab.incident) return (words && findChainHints(store, words, lab, [])) ?? listFaultHints(store, lab.incident);
  const own = toSeries('lab', lab.hints);
  if (!words || opened.real || !reviews.mayHaveStarted()) return own;
  const { results } = gradeOpenLab(store, lab, opened);
  const failed = results.find((result) => checkStatusOf(result) === 'failed');
  const { diagnosis, hasStarted } = reviews.diagnoseOpenLab(results);
  if (!failed || !hasStarted) return own;
  if (diagnosis && !diagnosis.isHidden)
    return listDiagnosisHints(diagnosis, opened.diagnosisShown === diagnosis.key, words);
  const chain = findChainHints(store, words, lab, results);
  const requirement = listRequirementHints(failed, lab.hints.at(-1), words);
  if (!diagnosis) return chain ?? requirement;
  // The lab's own hints lead to its first fault, and its last one nearly names it.
  return listHiddenHints(diagnosis, (chain ?? (own.hints.length > 2 ? own : requirement)).hints, words);
}
