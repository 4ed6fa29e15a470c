// The hints of an incident. They follow one fault at a time, also if a workaround hides it.
import { openClusterCopy } from '#cluster/fork.ts';
import { Cluster } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import { findHiddenFault, findOpenFault } from '../../../diagnosis/incidentHints.ts';
import { formatPhrases } from '../../../diagnosis/phrases.ts';
import { tryRepair } from '../../../diagnosis/why/failure.ts';
import type { Translations } from '../../../i18n/index.ts';
import type { CheckResult, IncidentPlan, PlannedFault } from '../../../labs/index.ts';
import { createLabWorld } from '../../../runner/world.ts';
import { type ChainHints, describeChain } from '../chain.ts';
import { type HintChain, recall, searchChain, searchState } from '../searches.ts';
import { offerRepairOf } from '../solution.ts';
import { escapeText, fence, joinParagraphs } from '../text.ts';
import type { Hint, HintContext, HintSteps, TaskContext } from '../types.ts';
import { repairedSteps } from './hiddenFault.ts';
import { describeRequirement, findFirstFailure } from './task.ts';

const revertibleAspects = ['safeguards', 'permissions', 'workarounds'];

/** `way` leads to the fault. By default, the cause is only its written text. */
function followFault(
  { lab }: TaskContext,
  fault: PlannedFault,
  key: string,
  way: Hint[],
  cause = fault.hints.at(-1) ?? '',
): HintSteps {
  return {
    key,
    way: way.map((hint) => ({ ...hint, topic: 'where', ids: [`${key} way`] })),
    cause: { topic: 'cause', text: cause, ids: [`${key} cause`] },
    solution: offerRepairOf(lab, fault),
    fault,
  };
}

/** The first link may only repeat the task, so the way also has the advice for the fault's layer. */
function followChain(context: HintContext, { key, way, brief }: ChainHints, fault: PlannedFault): HintSteps {
  const { hints } = fault;
  // Without an error, the first link may already be the faulty setting.
  const lead = brief.error ? [brief.symptom, hints[0], brief.error] : hints.slice(0, -1);
  // The written text describes the fault as it was at the start.
  const cause = joinParagraphs([context.hasStarted && brief.cause, `${hints.at(-1)} ${brief.place}`]);

  return followFault(context, fault, key, [{ ...way, text: joinParagraphs(lead) }], cause);
}

/** Without a chain, no place is known. The command that shows the faulty setting takes its part. */
function followWrittenFault(context: TaskContext, fault: PlannedFault, words: Translations | undefined): HintSteps {
  const { hints, evidence } = fault;
  const place = words && !evidence.isError ? [words.format('why.hints.setting'), fence(evidence.run.trim())] : [];
  const way = { text: joinParagraphs(hints.slice(0, -1)) };

  return followFault(context, fault, `fault ${fault.id}`, [way], joinParagraphs([hints.at(-1), ...place]));
}

/** For an incident whose chain reaches no cause. */
export function followOpenFault(context: TaskContext, plan: IncidentPlan, words?: Translations): HintSteps | undefined {
  const fault = searchState(context, 'open fault', (state) =>
    findOpenFault(new Cluster(state, false), plan, workHostOf(state).name),
  );
  return fault && followWrittenFault(context, fault, words);
}

function followFailure(context: HintContext, { faults }: IncidentPlan, chain: HintChain): HintSteps {
  const { words, hasStarted } = context;
  const { fault, isFromSurvey } = chain;
  const base = context.withState(workHostOf).name;
  const mayEndElsewhere = faults.length > 1 || (hasStarted && isFromSurvey);
  const trial =
    fault && mayEndElsewhere ? searchState(context, 'repair', (state) => tryRepair(state, chain, fault)) : undefined;

  if (trial?.obstacle) {
    const { key, cause } = describeChain({ steps: [], cause: trial.obstacle }, base, words);
    return { key, way: [], cause, fault: {} };
  }
  if (fault && trial?.isReached === false) return followWrittenFault(context, fault, words);

  const hints = describeChain(chain, base, words);
  const { key, way, cause } = hints;
  return fault ? followChain(context, hints, fault) : { key, way: way ? [way] : [], cause, fault: {} };
}

/** A workaround can hide the evidence of a fault until the next reboot, so only its cause still applies. */
function followReboot(context: TaskContext, plan: IncidentPlan): HintSteps | undefined {
  if (!context.results.some(({ findings }) => findings.some(({ slip }) => slip === 'reboot'))) return undefined;

  const fault = searchState(context, 'reboot', (state) => {
    const copy = openClusterCopy(state);
    const world = createLabWorld(copy);
    for (const { name } of state.hosts) world.reboot(name);
    return findOpenFault(copy, plan, workHostOf(state).name);
  });
  return fault && followFault(context, fault, `reboot ${fault.id}`, []);
}

function advise(context: HintContext, failed: CheckResult, message: string): Hint[] {
  const requirement = describeRequirement(context, failed);
  return [{ ...requirement, text: `${requirement.text} ${context.words.format(message)}` }];
}

/** The evidence of a fault behind a workaround is gone, so the failed check leads to it. */
function followWorkaround(context: HintContext, failed: CheckResult): HintSteps | undefined {
  const { lab, opened } = context;
  const hidden = searchState(context, `hidden ${failed.id}`, (state) =>
    findHiddenFault(state, lab, opened.before, failed),
  );
  return (
    hidden && followFault(context, hidden, `workaround ${hidden.id}`, advise(context, failed, 'why.hints.workaround'))
  );
}

/** If no commands undo the changes, the hints go on with `rest`. */
function followStandingChanges(context: HintContext, rest: () => HintSteps): HintSteps {
  const standing = recall(context, 'standing changes', context.findStandingChanges);
  if (!standing) return rest();

  const { key, what, repair } = standing;
  const differs = escapeText(formatPhrases(what, context.words));
  if (repair.length > 0) return { key, way: [], differs, repair };

  const steps = rest();
  return { ...steps, key, differs, cause: steps.cause && { ...steps.cause, ids: [`${key} what`] } };
}

function followFailedCheck(context: HintContext, { faults }: IncidentPlan, failed: CheckResult): HintSteps {
  const cause = { text: context.words.format('diagnosis.hint.sideEffects') };
  if (!revertibleAspects.includes(failed.id))
    return { key: `check ${failed.id}`, way: context.isChecked ? [] : [describeRequirement(context, failed)], cause };

  // No repair brings back what a workaround has removed. With several faults, it is not known which one that hides.
  const [only, other] = faults;
  const key = `restore ${failed.id}`;
  const way = advise(context, failed, 'why.hints.restore');
  return only && !other ? followFault(context, only, key, way) : { key, way, cause };
}

/** The list of the user's changes is the last resort, or else a scratch object would displace a better hint. */
export function followIncident(context: HintContext, plan: IncidentPlan): HintSteps {
  const { results, words } = context;
  // A distraction is still unhealthy in a solved incident.
  if (results.length > 0 && results.every(({ passed }) => passed)) return repairedSteps;

  const chain = searchChain(context);
  if (chain?.fault) return followFailure(context, plan, chain);
  if (chain) return followStandingChanges(context, () => followFailure(context, plan, chain));

  const visible = followOpenFault(context, plan, words) ?? followReboot(context, plan);
  const failed = findFirstFailure(context);
  if (visible || !failed) return visible ?? repairedSteps;

  return (
    followWorkaround(context, failed) ?? followStandingChanges(context, () => followFailedCheck(context, plan, failed))
  );
}
