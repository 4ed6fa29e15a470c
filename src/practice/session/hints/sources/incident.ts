// The hints of an incident. They follow one fault at a time, also if a workaround hides it.
import { openClusterCopy } from '#cluster/fork.ts';
import { Cluster } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import { runCancelable } from '#lib/sim/index.ts';
import { findHiddenFault, findOpenFault } from '../../../diagnosis/incidentHints.ts';
import { findFailureChain, reachesFault } from '../../../diagnosis/why/failure.ts';
import type { Translations } from '../../../i18n/index.ts';
import type { CheckResult, IncidentPlan, PlannedFault } from '../../../labs/index.ts';
import { createLabWorld } from '../../../runner/world.ts';
import { type ChainHints, describeChain } from '../chain.ts';
import { offerRepairOf } from '../solution.ts';
import { fence, joinParagraphs } from '../text.ts';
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
  const fault = context.withState((state) =>
    runCancelable(() => findOpenFault(new Cluster(state, false), plan, workHostOf(state).name)),
  );
  return fault && followWrittenFault(context, fault, words);
}

/** Returns undefined if the chain reaches no cause. */
function followFailure(context: HintContext, { faults }: IncidentPlan): HintSteps | undefined {
  const { lab, results, words } = context;
  return context.withState((state) => {
    const chain = findFailureChain(state, lab, results);
    if (!chain) return undefined;

    const { fault } = chain;
    if (fault && faults.length > 1 && !reachesFault(state, chain, fault))
      return followWrittenFault(context, fault, words);

    const hints = describeChain(chain, workHostOf(state).name, words);
    const { key, way, cause } = hints;
    return fault ? followChain(context, hints, fault) : { key, way: way ? [way] : [], cause, fault: {} };
  });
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
  const visible =
    followFailure(context, plan) ?? followOpenFault(context, plan, context.words) ?? followReboot(context, plan);
  const failed = findFirstFailure(context);

  return visible ?? (failed ? followWorkaround(context, plan, failed) : repairedSteps);
}
