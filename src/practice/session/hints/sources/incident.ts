// The hints of an incident. They follow one fault at a time, also if a workaround hides it.
import { openClusterCopy } from '#cluster/fork.ts';
import { Cluster } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import { runCancelable } from '#lib/sim/index.ts';
import { findHiddenFault, findOpenFault } from '../../../diagnosis/incidentHints.ts';
import type { CheckResult, IncidentPlan, PlannedFault } from '../../../labs/index.ts';
import { createLabWorld } from '../../../runner/world.ts';
import { type ChainHints, findChainHints } from '../chain.ts';
import { offerRepairOf } from '../solution.ts';
import { joinParagraphs } from '../text.ts';
import type { Hint, HintContext, HintSteps, TaskContext } from '../types.ts';
import { repairedSteps } from './hiddenFault.ts';
import { describeRequirement, findFirstFailure } from './task.ts';

const revertibleAspects = ['safeguards', 'permissions', 'workarounds'];

/** `way` leads to the fault, and `found` is what a chain has found there. */
function followFault({ lab }: TaskContext, fault: PlannedFault, key: string, way: Hint[], found = ''): HintSteps {
  const text = joinParagraphs([found, fault.hints.at(-1)]);
  return {
    key,
    way: way.map((hint) => ({ ...hint, topic: 'where', ids: [`${key} way`] })),
    cause: { topic: 'cause', text, ids: [`${key} cause`] },
    solution: offerRepairOf(lab, fault),
    fault: { passage: fault.passage },
  };
}

/** The first link may only repeat the task, so the way also has the advice for the fault's layer. */
function followChain(context: TaskContext, { key, way, cause, brief, fault }: ChainHints): HintSteps {
  if (!fault) return { key, way: way ? [way] : [], cause, fault: {} };

  const [advice, evidence] = fault.hints;
  const lead = { ...way, text: joinParagraphs([brief.symptom, advice, brief.command || evidence]) };
  return followFault(context, fault, key, [lead], brief.cause);
}

/** For an incident whose chain reaches no cause. */
export function followOpenFault(context: TaskContext, plan: IncidentPlan): HintSteps | undefined {
  const fault = context.withState((state) =>
    runCancelable(() => findOpenFault(new Cluster(state, false), plan, workHostOf(state).name)),
  );
  return (
    fault && followFault(context, fault, `fault ${fault.id}`, [{ text: joinParagraphs(fault.hints.slice(0, -1)) }])
  );
}

/** A workaround can hide the evidence of a fault until the next reboot, so only its cause still applies. */
function followReboot(context: TaskContext, plan: IncidentPlan): HintSteps | undefined {
  if (!context.results.some(({ findings }) => findings.some(({ slip }) => slip === 'reboot'))) return undefined;

  const fault = context.withState((state) =>
    runCancelable(() => {
      const copy = openClusterCopy(state);
      const world = createLabWorld(copy);
      for (const { name } of state.hosts) world.reboot(name);
      return findOpenFault(copy, plan, workHostOf(state).name);
    }),
  );
  return fault && followFault(context, fault, `reboot ${fault.id}`, []);
}

/** The evidence of a fault behind a workaround is gone, so the failed check leads to it. */
function followWorkaround(context: HintContext, { faults }: IncidentPlan, failed: CheckResult): HintSteps {
  const { lab, opened, words, isChecked } = context;
  const requirement = describeRequirement(context, failed);
  const advise = (message: string): Hint[] => [
    { ...requirement, text: `${requirement.text} ${words.format(message)}` },
  ];

  const hidden = context.withState((state) => runCancelable(() => findHiddenFault(state, lab, opened.before, failed)));
  if (hidden) return followFault(context, hidden, `workaround ${hidden.id}`, advise('why.hints.workaround'));

  const cause = { text: words.format('diagnosis.hint.sideEffects') };
  if (!revertibleAspects.includes(failed.id))
    return { key: `check ${failed.id}`, way: isChecked ? [] : [requirement], cause };

  // No repair brings back what a workaround has removed. With several faults, it is not known which one that hides.
  const [only, other] = faults;
  const key = `restore ${failed.id}`;
  const way = advise('why.hints.restore');
  return only && !other ? followFault(context, only, key, way) : { key, way, cause };
}

export function followIncident(context: HintContext, plan: IncidentPlan): HintSteps {
  const chain = findChainHints(context);
  const visible = chain ? followChain(context, chain) : (followOpenFault(context, plan) ?? followReboot(context, plan));
  const failed = findFirstFailure(context);

  return visible ?? (failed ? followWorkaround(context, plan, failed) : repairedSteps);
}
