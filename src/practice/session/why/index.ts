// `cka-lab why`: chooses what to explain, and how much of the chain to show.

import type { Cluster, ClusterState } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import { deepEqual } from '#lib/json.ts';
import { runCancelable } from '#lib/sim/index.ts';
import { formatObjectId } from '../../diagnosis/compare/objects.ts';
import { hidesFault } from '../../diagnosis/hidden.ts';
import type { Diagnosis } from '../../diagnosis/types.ts';
import { copyCluster, repeatsError, traceCommand, type UserCommand } from '../../diagnosis/why/context.ts';
import { verifyChain } from '../../diagnosis/why/evidence.ts';
import {
  changesConfiguration,
  type Explanation,
  explainObject,
  explainSymptoms,
  isInInput,
  readDefaultNamespace,
} from '../../diagnosis/why/explain.ts';
import { matchesStepOutput, type TutorialStep } from '../../labs/index.ts';
import { inCommand } from '../../why/input/proposals.ts';
import { sentence } from '../../why/steps.ts';
import type { Location, Sentence } from '../../why/types.ts';
import { summarizeWhy } from '../hints/chain.ts';
import { refuseHelp } from '../labs/enter.ts';
import { recordForReview } from '../labs/help.ts';
import { fillOpenedLab } from '../labs/selection.ts';
import type { SessionStore } from '../sessionStore.ts';
import { findOpenDiagnosis } from './diagnosis.ts';
import { explainOpenTask, explainWorkaround, findOpenTutorialStep, isRelatedToCheck } from './requirement.ts';
import { explainUserCommand } from './userCommand.ts';

export type WhyTarget =
  { type: string; name: string; namespace: string | undefined } | { argv: readonly string[] } | undefined;

export interface RecordedFailure {
  command: UserCommand;
  /** The first error that the user saw. */
  error?: string | undefined;
  /** False if another command has succeeded since. */
  isLatest: boolean;
  /** If the command was interrupted, it may only have been watching one of these failures. */
  earlier?: readonly RecordedFailure[];
}

/** The shell from which `why` is called. */
export interface WhyCaller {
  command(argv: readonly string[]): UserCommand;
  /** Called while the cluster is held. */
  readFailure(): RecordedFailure | undefined;
  /** An unfinished tutorial shares its cluster with the sandbox, so only the caller knows which of them is in use. */
  isInTutorial?: boolean | undefined;
}

export interface WhyReport extends Explanation {
  /** What a `why` without arguments has chosen to explain. */
  origin?: 'failure' | 'symptom';
  /** The first failing check, if the chain is about an unhealthy object. */
  unmet?: Sentence | undefined;
  /** Set in a tutorial step that is not complete, if there is no corrected command to offer. */
  suggestsRestore?: boolean;
  /** The name of the host that the steps call `base`. */
  base: string;
  /** Set if only this many links are shown, and no cause. */
  shownLinks?: number;
  /** The user is meant to find the cause, so each command comes before its conclusion. */
  isStepwise?: boolean;
  /** The user's own mistake in the open lab. It has no repair. */
  diagnosis?: Diagnosis | undefined;
}

/** A mistake in an earlier command is history, but a failure of the cluster that it has shown is not. */
function isStillRelevant(failed: Explanation, isLatest: boolean): boolean {
  const { state, cause, steps } = failed;
  if (state === 'healthy') return false;
  // An HTTP error without a failing link may be the intended response.
  if (failed.isRequestFailure && !cause && steps.every(({ isHealthy }) => isHealthy)) return false;
  return isLatest || (cause !== undefined && !isInInput(failed) && steps.length > 0);
}

/** Whether `chain` has the cause of `other`, or all of its links if it has no cause. */
const covers = (chain: Explanation, other: Explanation): boolean =>
  other.cause
    ? deepEqual(other.cause, chain.cause)
    : other.steps.length > 0 && other.steps.every(({ text }) => chain.steps.some((each) => deepEqual(each.text, text)));

function isInTroubleshooting(store: SessionStore): boolean {
  const { opened } = store.readProgress();
  const lab = opened?.solvedAt === undefined && opened && store.labInUse(opened.lab);
  return lab ? hidesFault(lab) : false;
}

function findTaskHost(store: SessionStore): string | undefined {
  const { opened } = store.readProgress();
  const template = opened && store.labInUse(opened.lab);
  return template && fillOpenedLab(template, opened).host;
}

type ChosenExplanation = Omit<WhyReport, 'base'>;

/** Lists the unhealthy objects that `chain` does not explain. */
function listOthers(chain: Explanation, symptoms: Explanation): string[] {
  const first = symptoms.subject && !covers(chain, symptoms) ? [symptoms.subject] : [];
  const isShown = (subject: string): boolean =>
    chain.steps.some(({ command }) => command.includes(subject.replace('/', ' ')));
  return symptoms.state === 'failing' ? [...first, ...(symptoms.others ?? [])].filter((one) => !isShown(one)) : [];
}

/** A task may have unhealthy objects by design, so its check comes first, unless the user has left it for the sandbox. */
function addOpenTask(
  store: SessionStore,
  cluster: Cluster,
  symptoms: Explanation,
  isInTask: boolean,
): ChosenExplanation {
  const isFailing = symptoms.state === 'failing';
  const showSymptoms = (): ChosenExplanation => ({ ...verifyChain(cluster.state, symptoms), origin: 'symptom' });
  const found =
    isFailing && isInTroubleshooting(store) ? explainWorkaround(store, cluster) : explainOpenTask(store, cluster);
  if (!found) return showSymptoms();

  const { check, ...task } = found;
  if (symptoms.state === 'healthy' || task.state === 'starting') return isInTask || !isFailing ? task : showSymptoms();

  // An output that a step waits for may come from a Pod that is still starting.
  if (task.state === 'healthy' || (!isFailing && !check && !task.cause)) return showSymptoms();
  if (isFailing && (!isInTask || (check && isRelatedToCheck(check, symptoms))))
    return { ...showSymptoms(), unmet: task.steps[0]?.text ?? task.verdict };

  return { ...task, others: listOthers(task, symptoms) };
}

/** `replay` explains a run that did not fail with `error`. */
const reportRecordedError = ({ line }: UserCommand, error: string, replay: Explanation): ChosenExplanation => ({
  steps: [],
  cause: undefined,
  state: replay.state === 'healthy' ? 'healthy' : 'unknown',
  subject: line,
  origin: 'failure',
  verdict: sentence(replay.state === 'healthy' ? 'output.failedEarlier' : 'output.failedDifferently', { error }),
});

function explainWithoutTarget(
  store: SessionStore,
  cluster: Cluster,
  caller: WhyCaller,
  step: TutorialStep | undefined,
): ChosenExplanation {
  const { state } = cluster;
  const failure = caller.readFailure();
  const symptoms = explainSymptoms(state);
  let unrepeated: ChosenExplanation | undefined;
  for (const { command, error, isLatest } of failure ? [failure, ...(failure.earlier ?? [])] : []) {
    const isIntended = step?.output && matchesStepOutput(step, command.recordedOutput ?? '');
    if (isIntended || (!isLatest && changesConfiguration(state, command))) continue;

    const failed = explainUserCommand(state, { ...command, taskHost: findTaskHost(store) });
    const { host } = caller.command(['true']);
    const hasLoggedIn = host !== command.host && state.hosts.some(({ name }) => name === host);
    if (hasLoggedIn && failed.explanation.cause?.kind === 'wrongHost') continue;

    // An editor session cannot be repeated.
    const isSameFailure = (): boolean =>
      failed.explanation.isRejectedEdit ?? (!error || repeatsError(traceCommand(copyCluster(state), command), error));
    if (isStillRelevant(failed.explanation, isLatest) && isSameFailure())
      return {
        ...verifyChain(state, failed.explanation, failed),
        others: listOthers(failed.explanation, symptoms),
        origin: 'failure',
      };
    if (isLatest && error) unrepeated ??= reportRecordedError(command, error, failed.explanation);
  }

  const chosen = addOpenTask(store, cluster, symptoms, step !== undefined || store.readProgress().opened !== undefined);
  // The user has just seen an error, so "No failure found" would be false.
  return unrepeated && chosen.state === 'healthy' && chosen.origin === 'symptom' ? unrepeated : chosen;
}

function explainTarget(
  store: SessionStore,
  state: ClusterState,
  target: NonNullable<WhyTarget>,
  caller: WhyCaller,
): Explanation | Sentence {
  if ('argv' in target) {
    const { explanation, command } = explainUserCommand(state, {
      ...caller.command(target.argv),
      taskHost: findTaskHost(store),
    });
    return verifyChain(state, explanation, { command });
  }
  const found = explainObject(state, {
    ...target,
    namespace: target.namespace ?? readDefaultNamespace(state, caller.command),
  });
  return 'key' in found ? found : verifyChain(state, found);
}

/** Where the task hides a fault, each call shows one more link. */
function limitLinks(store: SessionStore, report: WhyReport): WhyReport {
  const { opened } = store.readProgress();
  if (!opened || !isInTroubleshooting(store) || report.state !== 'failing') return report;
  // A typo, a wrong namespace or a wrong host is not the task's fault.
  if (deepEqual(report.cause?.where, [inCommand])) return report;

  // Names of Pods change, so a chain is recognized by its sentences and its cause.
  const chain = JSON.stringify([report.steps.map(({ text }) => text.key), report.cause?.where]);
  const links = (opened.whyShown?.[chain] ?? 0) + 1;
  store.changeProgress((draft) => {
    if (draft.opened) draft.opened.whyShown = { ...draft.opened.whyShown, [chain]: links };
  });
  const isComplete = links >= report.steps.length + (report.cause ? 1 : 0);
  return { ...report, isStepwise: true, ...(isComplete ? {} : { shownLinks: links }) };
}

/** A task has one cause at a time. A chain that ends elsewhere than the user's mistake is only listed by its subject. */
function addDiagnosis(store: SessionStore, report: WhyReport, diagnosis: Diagnosis | undefined): WhyReport {
  const { base, subject, cause, unmet, origin, others = [] } = report;
  if (!diagnosis) return report;

  const isDiagnosed = (place: Location): boolean =>
    !('text' in place) && diagnosis.subjects.includes('host' in place ? place.path : formatObjectId(place));
  if (cause?.where.some(isDiagnosed) || diagnosis.subjects.length === 0) return { ...report, diagnosis };

  if (origin !== 'symptom' && others.length > 0) {
    const symptoms = store.withCluster(({ state }) => runCancelable(() => verifyChain(state, explainSymptoms(state))));
    if (symptoms.cause?.where.some(isDiagnosed)) return { ...symptoms, base, origin: 'symptom', diagnosis };
  }

  if (!cause && report.state !== 'healthy') return { ...report, diagnosis };
  const listed = subject && origin === 'symptom' ? [subject, ...others] : others;
  return {
    state: 'failing',
    base,
    steps: [],
    cause: undefined,
    ...(unmet && { verdict: unmet }),
    others: listed,
    diagnosis,
  };
}

/** Returns a sentence if the target does not exist. */
export function explainForUser(
  store: SessionStore,
  target: WhyTarget,
  caller: WhyCaller,
  showsAll: boolean,
): WhyReport | Sentence {
  refuseHelp(store, 'why');
  const open = caller.isInTutorial ? findOpenTutorialStep(store) : undefined;
  const chosen = store.withCluster((cluster): WhyReport | Sentence => {
    const { state } = cluster;
    const found = runCancelable(() =>
      target ? explainTarget(store, state, target, caller) : explainWithoutTarget(store, cluster, caller, open?.step),
    );
    if ('key' in found) return found;
    const suggestsRestore = open?.isDone === false && found.state === 'failing' && found.cause?.fix === undefined;
    return { ...found, suggestsRestore, base: workHostOf(state).name };
  });
  if ('key' in chosen) return chosen;

  // The error of the last command is what the user asks about, so the diagnosis only adds to it.
  const isAboutCommand = chosen.origin === 'failure';
  const diagnosis = target || (isAboutCommand && isInInput(chosen)) ? undefined : findOpenDiagnosis(store);
  const report = isAboutCommand ? { ...chosen, diagnosis } : addDiagnosis(store, chosen, diagnosis);
  const shown = showsAll ? report : limitLinks(store, report);
  const words = store.translations?.();
  recordForReview(store, 'why', (words && summarizeWhy(shown, words)) || undefined);
  return shown;
}
