// Chooses the hints for the present state of the open lab.
import { openClusterCopy } from '#cluster/fork.ts';
import { workHostOf } from '#cluster/state.ts';
import { runCancelable } from '#lib/sim/index.ts';
import { hidesFault } from '../../diagnosis/hidden.ts';
import { findHiddenFault, findOpenFault } from '../../diagnosis/incidentHints.ts';
import { findFailureChain } from '../../diagnosis/why/failure.ts';
import type { Translations } from '../../i18n/index.ts';
import {
  type CheckResult,
  type IncidentPlan,
  isCrossed,
  type Lab,
  type PlannedFault,
  sortFailures,
} from '../../labs/index.ts';
import type { Opened } from '../../progress/index.ts';
import { createLabWorld } from '../../runner/world.ts';
import { listChainHints } from '../hints/chain.ts';
import {
  findCauseHint,
  type HintContext,
  listOwnHints,
  listWrittenHints,
  maxHints,
  orderDiagnosisHints,
  orderHiddenHints,
  orderHints,
} from '../hints/order.ts';
import { addPassages } from '../hints/passages.ts';
import { escapeText, type Hint, type HintSeries, withTopics } from '../hints/text.ts';
import type { AttemptReviews } from '../review/index.ts';
import type { SessionStore } from '../sessionStore.ts';
import { gradeOpenLab } from './grading.ts';

const noEvidenceHint = 'The evidence of the original causes is gone. Check your work.';

/** `fault` is the one that the last text names. */
const toSeries = (key: string, texts: readonly string[], fault?: PlannedFault): HintSeries => ({
  key,
  hints: texts.map((text) => ({ text })),
  cause: fault?.passage,
});

/** For an incident whose chain reaches no cause. */
function listFaultHints(store: SessionStore, plan: IncidentPlan): HintSeries | undefined {
  const fault = store.withCluster((cluster) =>
    runCancelable(() => findOpenFault(cluster, plan, workHostOf(cluster.state).name)),
  );
  return fault && toSeries(`fault ${fault.id}`, fault.hints, fault);
}

/** A workaround can hide the evidence of a fault until the next reboot, so only the hint with its cause still applies. */
function listRebootHints(
  store: SessionStore,
  plan: IncidentPlan,
  results: readonly CheckResult[],
): HintSeries | undefined {
  if (!results.some(({ findings }) => findings.some(({ slip }) => slip === 'reboot'))) return undefined;

  const fault = store.withCluster(({ state }) =>
    runCancelable(() => {
      const copy = openClusterCopy(state);
      const world = createLabWorld(copy);
      for (const { name } of state.hosts) world.reboot(name);
      return findOpenFault(copy, plan, workHostOf(state).name);
    }),
  );
  return fault && toSeries(`reboot ${fault.id}`, fault.hints.slice(-1), fault);
}

const revertibleAspects = ['safeguards', 'permissions', 'workarounds'];

/** The evidence of a fault behind a workaround is gone, so the failed check leads to it. */
function listWorkaroundHints(
  store: SessionStore,
  { lab, opened, words }: { lab: Lab; opened: Opened; words: Translations },
  failed: CheckResult,
): HintSeries | undefined {
  const fault = store.withCluster(({ state }) =>
    runCancelable(() => findHiddenFault(state, lab, opened.before, failed)),
  );
  const requirement = describeRequirement(failed, words).text;
  if (fault) {
    const lead = `${requirement} ${words.format('why.hints.workaround')}`;
    return toSeries(`workaround ${fault.id}`, [lead, ...fault.hints.slice(-1)], fault);
  }

  // No repair brings back what a workaround has removed. With several faults, it is not known which one that hides.
  if (!revertibleAspects.includes(failed.id)) return undefined;
  const [only, other] = lab.incident?.faults ?? [];
  const next = only && !other ? only.hints.slice(-1) : [words.format('diagnosis.hint.sideEffects')];
  return toSeries(
    `restore ${failed.id}`,
    [`${requirement} ${words.format('why.hints.restore')}`, ...next],
    other ? undefined : only,
  );
}

function describeRequirement({ title, findings: [finding] }: CheckResult, words: Translations): Hint {
  const { expected = '', found = '' } = finding ?? {};
  return { text: escapeText(words.format('why.hints.requirement', { title, expected, found })) };
}

type HintReviews = Pick<AttemptReviews, 'mayHaveStarted' | 'diagnoseOpenLab' | 'isChecked'>;

/** They are the lab's own hints until the user has changed something. Returns undefined for those of a step. */
export function chooseHints(
  store: SessionStore,
  reviews: HintReviews,
  lab: Lab,
  opened: Opened,
  words: Translations | undefined,
): HintSeries | undefined {
  const isDiagnosed = words && !opened.real && (lab.steps || reviews.mayHaveStarted());
  const results = isDiagnosed ? gradeOpenLab(store, lab, opened).results : [];
  const series = chooseSeries(store, reviews, { lab, opened, results }, words);
  return series && !series.isSlip ? addPassages(series, lab, results, store.pages()) : series;
}

function chooseSeries(
  store: SessionStore,
  reviews: HintReviews,
  { lab, opened, results }: Pick<HintContext, 'lab' | 'results'> & { opened: Opened },
  words: Translations | undefined,
): HintSeries | undefined {
  const [failed] = sortFailures(results.filter(isCrossed));
  const findChain: HintContext['findChain'] = () =>
    words &&
    store.withCluster(({ state }) => {
      const chain = findFailureChain(state, lab, results);
      const cause = lab.incident ? chain?.fault?.passage : 'ofItem';
      return chain && { ...listChainHints(chain, workHostOf(state).name, words), cause };
    });
  const followIncident = (plan: IncidentPlan): HintSeries | undefined => {
    const chain = findChain();
    if (!chain) return listFaultHints(store, plan) ?? listRebootHints(store, plan, results);

    // A short chain begins at its evidence, so the fault's own first hint leads there.
    const lead = chain.hints.length < maxHints && listFaultHints(store, plan)?.hints[0];
    return lead ? { ...chain, ...withTopics(chain.key, [lead, ...chain.hints]) } : chain;
  };
  const initial: HintSeries | undefined = lab.steps
    ? undefined
    : { key: 'lab', hints: listWrittenHints(lab), cause: 'ofItem' };

  if (!words || !failed) {
    const repaired = toSeries('repaired', [noEvidenceHint]);
    if (lab.incident) return followIncident(lab.incident) ?? repaired;
    return initial && results.length > 0 && hidesFault(lab) ? repaired : initial;
  }

  const context = { lab, results, opened, words, findChain };
  const { diagnosis, hasStarted } = reviews.diagnoseOpenLab(results);
  if (diagnosis && !diagnosis.isHidden)
    return { ...orderDiagnosisHints(context, diagnosis), isSlip: diagnosis.slip !== undefined };
  if (lab.steps) return undefined;

  const requirement = reviews.isChecked() ? [] : [describeRequirement(failed, words)];
  const advise = (key: string): HintSeries => ({
    key: `check ${failed.id}`,
    hints: [...requirement, { text: words.format(key) }],
  });
  if (lab.incident)
    return (
      followIncident(lab.incident) ??
      listWorkaroundHints(store, context, failed) ??
      advise('diagnosis.hint.sideEffects')
    );
  // A restart is no change, but it can remove a symptom.
  if (!hasStarted && !results.some(({ passed }) => passed)) return initial;

  const own = listOwnHints(context);
  const chain = hidesFault(lab) || own.length === 0 ? findChain() : undefined;
  // The last of the lab's own hints nearly names its fault.
  const leads = chain?.hints.slice(0, -1) ?? (own.length > 1 ? own.slice(0, -1) : requirement);
  if (diagnosis) return orderHiddenHints(context, diagnosis, leads);
  if (chain || own.length === 0) return chain ?? advise('diagnosis.hint.noRepair');
  return {
    key: `check ${failed.id}`,
    hints: orderHints(undefined, own, hidesFault(lab) ? undefined : findCauseHint(context)),
  };
}
