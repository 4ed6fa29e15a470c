// The chain from a task's failure to its cause, for hints and reports.
import type { ClusterState } from '#cluster/index.ts';
import { Cluster } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import { deepEqual } from '#lib/json.ts';
import { runCancelable } from '#lib/sim/index.ts';
import { isSymptomAspect } from '../../labs/incidents/health/examination.ts';
import { type CheckResult, isCrossed, type Lab, type PlannedFault } from '../../labs/index.ts';
import { pauseClientLoops } from '../../runner/clientLoops.ts';
import { namespaceFlag, sentence, step } from '../../why/steps.ts';
import type { Cause, Chain, Sentence } from '../../why/types.ts';
import { isTarget } from '../blame/writers.ts';
import { isSameSubject, type Place } from '../compare/difference.ts';
import { findOpenFault, repairFault } from '../incident/evidence.ts';
import { hasValue } from '../words.ts';
import { mayHaveCause } from './awaited.ts';
import { createCheckContext, explainCheck } from './checks.ts';
import { commandOnHost, copyCluster, traceCommand } from './context.ts';
import { verifySteps } from './evidence.ts';
import { followSymptom } from './symptom.ts';

/** The grader replaces the application's Pods, so it also finds a fault that the running ones do not show. */
function explainTrialRestart(state: ClusterState, { namespace }: Lab): Chain | undefined {
  const command = `kubectl rollout restart deployment,statefulset${namespaceFlag(namespace)}`;
  const cluster = copyCluster(state);
  if (traceCommand(cluster, commandOnHost('base', command)).status !== 0) return undefined;
  const { cause } = followSymptom(cluster.state, undefined);
  const steps = [step(sentence('hints.onlyNewPods'), command, '')];
  return (
    cause && {
      steps,
      cause: { ...cause, text: sentence('checks.afterRestart', { cause: cause.text }) },
      state: 'failing',
    }
  );
}

/** Returns the names of the Pods that a command creates to test the cluster. Their Service has one of these names. */
function listTestPods(state: ClusterState, command: string): string[] {
  const { requests } = traceCommand(copyCluster(state), commandOnHost('base', command));
  return requests.flatMap(({ response: { code, body } }) =>
    code === 201 && body?.kind === 'Pod' ? body.metadata.name : [],
  );
}

const namesAny = ({ params }: Sentence, names: readonly string[]): boolean =>
  Object.values(params).some((value) =>
    typeof value === 'object' ? namesAny(value, names) : names.some((name) => hasValue(String(value), name)),
  );

/** The user's cluster does not have the test's objects. */
function omitTestObjects(chain: Chain, names: readonly string[]): Chain {
  const steps = chain.steps.filter(
    ({ text, command }) => !namesAny(text, names) && !names.some((name) => hasValue(command, name)),
  );
  const { cause } = chain;
  return { ...chain, steps, cause: cause && namesAny(cause.text, names) ? undefined : cause };
}

export interface FailureChain extends Chain {
  /** In an incident, the open fault, whose symptom the chain follows. Its cause can be another fault. */
  fault?: PlannedFault | undefined;
}

interface ChainOptions {
  /** Also follows a symptom that needs test Pods. A report shows such a chain once, whereas hints must be repeatable. */
  isForReport?: boolean;
  /** The fault to follow. By default, it is the first one whose evidence is visible. */
  fault?: PlannedFault | undefined;
}

function explainFailure(
  state: ClusterState,
  lab: Lab,
  results: readonly CheckResult[],
  options: ChainOptions,
): FailureChain | undefined {
  if (lab.incident) {
    // Once the symptoms are gone, whatever is unhealthy is unrelated to the checks that fail.
    const failed = results.filter(({ passed }) => !passed);
    if (failed.length > 0 && !failed.some(({ id }) => isSymptomAspect(id))) return undefined;

    const { isForReport, fault = findOpenFault(new Cluster(state, false), lab.incident, workHostOf(state).name) } =
      options;
    // Such a chain would name test objects that exist only in a copy, and follow whichever path the test took.
    const testPods = fault?.symptom ? listTestPods(state, fault.symptom) : [];
    if (!isForReport && testPods.length > 0) return undefined;

    const followed = followSymptom(state, fault?.symptom);
    const chain = omitTestObjects(followed, testPods);
    // A hint does not tell the user to wait, so its evidence must be visible now.
    if (chain.cause) return { ...chain, fault, steps: verifySteps(state, chain.steps) };
    return fault || results.length === 0 ? undefined : explainTrialRestart(state, lab);
  }
  const result = results.find(isCrossed);
  const spec = lab.checks.find(({ id }) => id === result?.id);
  return result && spec && mayHaveCause(spec, result)
    ? explainCheck(spec, result, lab, createCheckContext(state))
    : undefined;
}

/** Follows the open fault of an incident, or else the first failed check. Returns undefined unless it reaches a cause. */
export function findFailureChain(
  state: ClusterState,
  lab: Lab,
  results: readonly CheckResult[],
  options: ChainOptions = {},
): FailureChain | undefined {
  const chain = runCancelable(() =>
    explainFailure(lab.incident ? pauseClientLoops(state) : state, lab, results, options),
  );
  if (!chain?.cause) return undefined;
  const base = workHostOf(state).name;
  return { ...chain, steps: chain.steps.map((link) => ({ ...link, host: link.host === 'base' ? base : link.host })) };
}

export const isPlaceOf = ({ where }: Cause, place: Place): boolean =>
  where.some((each) =>
    'kind' in each
      ? isTarget(each, place)
      : 'host' in each && isSameSubject({ host: each.host, subject: each.path }, place),
  );

interface RepairTrial {
  /** The repair removes the chain's cause. */
  isReached: boolean;
  /** The cause that remains, if the repair waits in vain. */
  obstacle?: Cause | undefined;
}

/** Several faults can have the same symptom, so only a fault's repair shows whether a chain has reached it. */
export const tryRepair = (state: ClusterState, { cause }: Pick<Chain, 'cause'>, fault: PlannedFault): RepairTrial =>
  runCancelable(() => {
    const copy = copyCluster(pauseClientLoops(state)).state;
    const hasEnded = repairFault(copy, fault);
    const remaining = followSymptom(copy, fault.symptom).cause;
    // A Pod can keep an earlier fault, and any repair that replaces it removes that cause.
    const isInPod = cause?.where.every((place) => 'kind' in place && place.kind === 'Pod');
    return {
      isReached: !isInPod && !deepEqual(remaining?.where, cause?.where),
      obstacle: hasEnded ? undefined : remaining,
    };
  });
