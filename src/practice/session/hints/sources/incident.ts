// The hints of an incident, in one order: the diagnosis, an open fault, the user's needless changes, and the failed check.

import { workHostOf } from '#cluster/state.ts';
import { runCancelable } from '#lib/sim/index.ts';
import { selectOpenFault } from '../../../diagnosis/incident/openFault.ts';
import { findStandingChanges } from '../../../diagnosis/incident/standingChanges.ts';
import { formatPhrases } from '../../../diagnosis/phrases.ts';
import type { Diagnosis } from '../../../diagnosis/types.ts';
import { tryRepair } from '../../../diagnosis/why/failure.ts';
import { isSymptomAspect } from '../../../labs/incidents/health/examination.ts';
import type { CheckResult, PlannedFault } from '../../../labs/index.ts';
import type { Cause } from '../../../why/types.ts';
import { guardSearch } from '../../review/diagnosis.ts';
import { describeChain, findChainHints } from '../chain.ts';
import { recall, searchChain, searchState } from '../searches.ts';
import { describeDifference, escapeText, joinParagraphs } from '../text.ts';
import type { Hint, HintContext, HintSteps, TaskContext } from '../types.ts';
import { describeCause, describeFault } from './fault.ts';
import { repairedSteps } from './hiddenFault.ts';
import { followOwnWork } from './ownWork.ts';
import { describeRequirement, findFirstFailure } from './task.ts';

const revertibleAspects = ['safeguards', 'permissions', 'workarounds'];

function searchOpenFault(context: TaskContext & Partial<HintContext>): PlannedFault | undefined {
  const { lab, results, opened, budget, hasStarted, loadWork } = context;
  const id = recall(context, 'open fault', () => {
    // This takes the cluster's lock too.
    const recorded = hasStarted ? loadWork?.() : undefined;
    const search = { lab, results, budget, recorded, before: opened.before };
    return context.withState((state) => runCancelable(() => selectOpenFault({ ...search, state })?.id));
  });
  return lab.incident?.faults.find((fault) => fault.id === id);
}

/** For work that is not followed. */
export function followWrittenFault(context: TaskContext): HintSteps {
  const fault = searchOpenFault(context);
  return fault ? describeFault(context, fault) : repairedSteps;
}

/** Lists the user's needless changes. If no commands undo them, the hints go on with `rest`. */
function followStandingChanges(context: HintContext, rest: () => HintSteps, obstacle?: Cause): HintSteps {
  const standing = recall(context, 'standing changes', () => {
    const recorded = context.hasStarted && context.loadWork();
    return recorded ? guardSearch(() => findStandingChanges(recorded, obstacle)) : undefined;
  });
  if (!standing) return rest();

  const { key, what, repair } = standing;
  const differs = escapeText(formatPhrases(what, context.words));
  if (repair.length > 0) return { key, way: [], differs, repair, isUndoing: true };

  const steps = rest();
  return { ...steps, key, differs, cause: steps.cause && { ...steps.cause, ids: [`${key} what`] } };
}

/** The chain from the fault's symptom can end at another fault, or at a change of the user's. */
function followSymptom(context: HintContext, fault: PlannedFault): HintSteps {
  const { lab, words, hasStarted, budget } = context;
  const chain = searchChain(context, fault);
  const base = context.withState(workHostOf).name;
  const mayEndElsewhere = hasStarted || lab.incident?.faults[1] !== undefined;
  const { isReached, obstacle } =
    chain && mayEndElsewhere
      ? searchState(context, 'repair', (state) =>
          budget.isSpent ? { isReached: false, obstacle: undefined } : tryRepair(state, chain, fault),
        )
      : { isReached: true, obstacle: undefined };
  if (!obstacle)
    return describeFault(context, fault, chain && isReached ? describeChain(chain, base, words) : undefined);

  const { key, cause } = describeChain({ steps: [], cause: obstacle }, base, words);
  return followStandingChanges(context, () => ({ key, way: [], cause, fault: {} }), obstacle);
}

function advise(context: HintContext, failed: CheckResult, message: string): Hint[] {
  const requirement = describeRequirement(context, failed);
  return [{ ...requirement, text: `${requirement.text} ${context.words.format(message)}` }];
}

/** A workaround has removed the symptom, perhaps only until the next reboot, so the failed check leads to the fault. */
function followFault(context: HintContext, fault: PlannedFault): HintSteps {
  const failed = findFirstFailure(context);
  if (!failed || context.results.some(({ id, findings }) => isSymptomAspect(id) && findings.length > 0))
    return followSymptom(context, fault);

  return failed.findings.some(({ slip }) => slip === 'reboot')
    ? describeCause(context, fault, `reboot ${fault.id}`, [])
    : describeCause(context, fault, `workaround ${fault.id}`, advise(context, failed, 'why.hints.workaround'));
}

function followFailedCheck(context: HintContext, failed: CheckResult): HintSteps {
  const chain = findChainHints(context);
  if (chain) return { key: chain.key, way: chain.way ? [chain.way] : [], cause: chain.cause, fault: {} };

  const cause = { text: context.words.format('diagnosis.hint.sideEffects') };
  if (!revertibleAspects.includes(failed.id))
    return { key: `check ${failed.id}`, way: context.isChecked ? [] : [describeRequirement(context, failed)], cause };

  // No repair brings back what a workaround has removed. With several faults, it is not known which one that hides.
  const [only, other] = context.lab.incident?.faults ?? [];
  const key = `restore ${failed.id}`;
  const way = advise(context, failed, 'why.hints.restore');
  return only && !other ? describeCause(context, only, key, way) : { key, way, cause };
}

/** A diagnosis without a repair must not displace the hints that lead on, so the first of those begins with it. */
function addDiagnosis({ words, opened }: HintContext, steps: HintSteps, diagnosis: Diagnosis | undefined): HintSteps {
  if (!diagnosis || opened.diagnosisShown === diagnosis.key) return steps;

  const [first, ...others] = steps.way;
  const text = describeDifference(diagnosis, words);
  if (!first) return { ...steps, differs: steps.differs ?? text };

  const ids = [...(first.ids ?? []), `${diagnosis.key} what`];
  return { ...steps, way: [{ ...first, text: joinParagraphs([text, first.text]), ids }, ...others] };
}

export function followIncident(context: HintContext): HintSteps {
  const { results, words } = context;
  const diagnosis = context.diagnosis?.isHidden ? undefined : context.diagnosis;
  // A distraction is still unhealthy in a solved incident.
  if (results.length > 0 && results.every(({ passed }) => passed)) return repairedSteps;

  if (diagnosis?.repair.length) {
    const { key, repair, isGuess } = diagnosis;
    return isGuess
      ? { key, way: [], differs: describeDifference(diagnosis, words), repair, isUndoing: true }
      : followOwnWork(context, diagnosis);
  }

  const fault = searchOpenFault(context);
  if (fault) return addDiagnosis(context, followFault(context, fault), diagnosis);

  const failed = findFirstFailure(context);
  if (!failed) return repairedSteps;
  return addDiagnosis(
    context,
    followStandingChanges(context, () => followFailedCheck(context, failed)),
    diagnosis,
  );
}
