// Chooses the hints for the present state of the open lab.
import { workHostOf } from '#cluster/state.ts';
import { runCancelable } from '#lib/sim/index.ts';
import { hidesFault } from '../../diagnosis/hidden.ts';
import {
  type HintSeries,
  listChainHints,
  listDiagnosisHints,
  listHiddenHints,
  listRequirementHints,
  omitKnownHints,
} from '../../diagnosis/hints.ts';
import { findOpenFault } from '../../diagnosis/incidentHints.ts';
import type { Diagnosis } from '../../diagnosis/types.ts';
import { findFailureChain } from '../../diagnosis/why/failure.ts';
import type { Translations } from '../../i18n/index.ts';
import { type CheckResult, type IncidentPlan, isCrossed, type Lab } from '../../labs/index.ts';
import type { Opened } from '../../progress/index.ts';
import type { AttemptReviews } from '../review/index.ts';
import type { SessionStore } from '../sessionStore.ts';
import { gradeOpenLab } from './grading.ts';
import { commandNameOf } from './stepHint.ts';

const noEvidenceHint = 'The evidence of the original causes is gone. Check your work.';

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
function listFaultHints(store: SessionStore, plan: IncidentPlan): HintSeries | undefined {
  const fault = store.withCluster((cluster) =>
    runCancelable(() => findOpenFault(cluster, plan, workHostOf(cluster.state).name)),
  );
  return fault && toSeries(`fault ${fault.id}`, fault.hints);
}

/** An observation has no cause of its own, and a mistake may have no typed repair. The chain of `why` adds to either. */
function addChain(
  series: HintSeries,
  { kind, repair }: Diagnosis,
  findChain: () => HintSeries | undefined,
): HintSeries {
  const chain = kind === 'probable' || repair.length === 0 ? findChain() : undefined;
  if (!chain) return series;
  const text = chain.hints
    .slice(1)
    .map((hint) => hint.text)
    .join('\n\n');
  return { ...series, hints: series.hints.map((hint) => (hint.topic === 'repair' ? { ...hint, text } : hint)) };
}

/** Returns the commands of unfinished work without their arguments. */
function listPrograms({ kind, repair }: Diagnosis): string[] {
  const commands = repair.flatMap(
    ({ command, retry }) => (retry === undefined && command?.replace(/^ssh -t /, 'ssh ')) || [],
  );
  return kind === 'unfinished' ? [...new Set(commands.map(commandNameOf))].filter((name) => name !== 'exit') : [];
}

/** They are the lab's own hints until the user has changed something. Returns undefined for those of a step. */
export function chooseHints(
  store: SessionStore,
  reviews: AttemptReviews,
  lab: Lab,
  opened: Opened,
  words: Translations | undefined,
): HintSeries | undefined {
  const isDiagnosed = words && !opened.real && (lab.steps || reviews.mayHaveStarted());
  const results = isDiagnosed ? gradeOpenLab(store, lab, opened).results : [];
  const failed = results.find(isCrossed);
  const { diagnosis, hasStarted } = (failed && reviews.diagnoseOpenLab(results)) ?? {};
  const findChain = (): HintSeries | undefined => words && findChainHints(store, words, lab, results);
  if (words && diagnosis && !diagnosis.isHidden) {
    const series = addChain(listDiagnosisHints(diagnosis, words), diagnosis, findChain);
    const hasSeenRepair = opened.hintCounts?.[series.key] === series.hints.length;
    const isKnown = opened.diagnosisShown === diagnosis.key && !hasSeenRepair;
    return isKnown ? omitKnownHints(series, listPrograms(diagnosis), words) : series;
  }
  if (lab.steps) return undefined;
  if (lab.incident)
    return (
      findChain() ??
      listFaultHints(store, lab.incident) ??
      (words && failed
        ? listRequirementHints(failed, words.format('diagnosis.hint.sideEffects'), words)
        : toSeries('repaired', [noEvidenceHint]))
    );
  const own = toSeries('lab', lab.hints);
  if (!failed && results.length > 0 && hidesFault(lab)) return toSeries('repaired', [noEvidenceHint]);
  const hasPassed = results.some(({ passed }) => passed);
  // A restart is no change, but it can remove a symptom.
  if (!words || !failed || !(hasStarted || (hasPassed && hidesFault(lab)))) return own;
  // The lab's own hints describe its first fault, and its last one nearly names it.
  const isUnrepaired = results.some(({ symptom }) => symptom) && !hasPassed;
  const advice = isUnrepaired || !hidesFault(lab) ? lab.hints.at(-1) : undefined;
  const chain = findChain();
  const requirement = listRequirementHints(failed, advice, words);
  if (!diagnosis) return chain ?? requirement;
  const leads = chain ?? (isUnrepaired && own.hints.length > 2 ? own : requirement);
  const series = listHiddenHints(diagnosis, leads.hints, words);
  return addChain(series, diagnosis, () => chain);
}
