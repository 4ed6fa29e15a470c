// Derives the status of a tutorial step from its checks and from the commands that the user has run since it opened.
import type { Cluster } from '#cluster/index.ts';
import type { Pod } from '#kubernetes/apis/types.ts';
import type { Client } from '#kubernetes/client/index.ts';
import { isObjectCheck } from '../../labs/checks/object.ts';
import type { CheckTarget } from '../../labs/checks/target.ts';
import { usesCommandOf } from '../../labs/drills/commands.ts';
import {
  commandsOf,
  findUnmetCondition,
  listExpectations,
  matchesStepOutput,
  type Tutorial,
  type TutorialStep,
  type UnmetCondition,
} from '../../labs/index.ts';
import { createAnswerFileReader } from '../../runner/userFiles.ts';
import { createLabWorld } from '../../runner/world.ts';
import { commandNameOf, usesCluster } from '../hints/stepHint.ts';
import { findWrongNamespace, type WrongNamespace } from './stepNamespace.ts';
import { findStepTypo, type StepTypo } from './stepTypo.ts';

export interface TypedCommand {
  line: string;
  /** Without styles. */
  output: string;
  status: number;
}

interface StepSubject {
  type: string;
  name: string;
  namespace: string | undefined;
}

/**
 * - `untouched`: no command has run.
 * - `partial`: the step is not complete, but nothing is wrong so far.
 * - `waiting`: the step completes over time.
 * - `stalled`: the user has waited or retried for longer than the step can take.
 * - `incomplete`: the last command of a solution has run, with another result, or one has failed that `why` cannot explain.
 * - `broken`: `subject` cannot start. Without a subject, the last command failed. `why` explains both.
 */
export type StepStatus =
  | { kind: 'untouched' | 'partial' | 'waiting' | 'stalled' | 'done' }
  | { kind: 'incomplete'; hasFailed?: true; typo?: StepTypo; namespace?: WrongNamespace }
  | { kind: 'broken'; subject?: StepSubject; typo?: StepTypo };

/** The sandbox has no working directory on the user's computer. */
export const readUserFile = (): undefined => undefined;

export const checkTutorialStep = (cluster: Cluster, lab: Tutorial, step: TutorialStep): UnmetCondition | undefined =>
  findUnmetCondition(lab, step, createLabWorld(cluster), createAnswerFileReader(lab, cluster.state, readUserFile));

/** A correct answer completes a step within this many milliseconds. */
export const maxWaitOf = ({ skip = 0 }: TutorialStep): number => (60 + skip) * 1000;

/** 128 + SIGINT */
const interruptedStatus = 130;

/** A `grep` without a match also has a nonzero status, but prints nothing. `exit` repeats the previous status. */
const hasFailed = ({ line, status, output }: TypedCommand): boolean =>
  status !== 0 && status !== interruptedStatus && output.trim() !== '' && commandNameOf(line) !== 'exit';

const cannotStart = ({ status }: Pod): boolean =>
  (status?.conditions ?? []).some((condition) => condition.type === 'PodScheduled' && condition.status === 'False') ||
  [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])].some(({ state }) =>
    /^Err|^Invalid|Error$|BackOff$/.test(state?.waiting?.reason ?? ''),
  );

/** The name of a Pod starts with that of its workload. */
function listCheckedPods(client: Client, { resource, namespace, name, selector }: CheckTarget): Pod[] {
  if (!/^pods$|\.(apps|batch)$/.test(resource) || !(name ?? selector)) return [];
  return client
    .list('pods', { namespace, ...(selector && { labelSelector: selector }) })
    .filter(({ metadata }) => name === undefined || `${metadata.name}-`.startsWith(`${name}-`));
}

export class StepTracker {
  /** The result of the last check. */
  unmet: UnmetCondition | undefined;
  private hasOutput: boolean;
  private readonly commands: TypedCommand[] = [];
  /** The index of the check that failed before the last command. */
  private previousCheck = -1;
  /** The cluster's time at the first check. Older Pods that cannot start are part of the lesson. */
  private openedAt: number | undefined;
  private subject: StepSubject | undefined;
  /** The cluster's time when the user was first advised to wait or to try again. */
  private waitingSince: number | undefined;
  private isStalled = false;
  /** For a command that has succeeded without completing the step. */
  private traced: { command: TypedCommand; namespace: WrongNamespace | undefined } | undefined;

  constructor(
    readonly tutorial: Tutorial,
    readonly step: TutorialStep,
  ) {
    this.hasOutput = !step.output;
  }

  record(command: TypedCommand): void {
    this.commands.push(command);
    this.previousCheck = this.failedCheck;
    if (this.unmet && usesCommandOf(this.step.solution ?? '', command.line)) this.waitingSince = undefined;
    this.hasOutput ||= matchesStepOutput(this.step, command.output);
  }

  /** Returns whether the step is complete. */
  check(cluster: Cluster): boolean {
    this.openedAt ??= cluster.now;
    this.unmet = checkTutorialStep(cluster, this.tutorial, this.step);
    this.subject = this.findStuckPod(cluster, this.openedAt);
    const isComplete = !this.unmet && this.hasOutput;
    if (!isComplete) this.traceNamespace(cluster);
    this.timeWait(cluster.now);
    return isComplete;
  }

  private traceNamespace({ state }: Cluster): void {
    const command = this.commands.at(-1);
    const status = this.currentStatus;
    if (!command || this.traced?.command === command || status.kind !== 'incomplete' || status.hasFailed) return;

    this.traced = { command, namespace: findWrongNamespace(state, this.step, command.line) };
  }

  get isWaiting(): boolean {
    return this.waitingSince !== undefined && !this.isStalled;
  }

  /** Other commands, with which the user looks around, do not interrupt the wait for an output. */
  private timeWait(now: number): void {
    const { kind } = this.currentStatus;
    if (kind === 'waiting' || (kind === 'incomplete' && !this.unmet)) this.waitingSince ??= now;
    else if (this.unmet || this.hasOutput) this.waitingSince = undefined;
    this.isStalled = now - (this.waitingSince ?? now) > maxWaitOf(this.step);
  }

  /** The status of a step that is not complete. */
  get status(): StepStatus {
    const status = this.currentStatus;
    const namespace = this.traced?.command === this.commands.at(-1) ? this.traced?.namespace : undefined;
    if (status.kind === 'incomplete' && namespace) return { ...status, namespace };
    if (this.isStalled && /^(waiting|incomplete)$/.test(status.kind)) return { kind: 'stalled' };
    if (status.kind !== 'incomplete' && status.kind !== 'broken') return status;
    const typo = findStepTypo(this.step, this.commands.at(-1)?.line ?? '');
    return typo ? { ...status, typo } : status;
  }

  /** The status without regard to how long it has lasted. */
  private get currentStatus(): StepStatus {
    const { subject, unmet } = this;
    const last = this.commands.at(-1);
    if (subject) return { kind: 'broken', subject };
    if (unmet?.isPending && (last || !this.step.solution)) return { kind: 'waiting' };
    if (!last) return { kind: 'untouched' };
    if (hasFailed(last)) return usesCluster(last.line) ? { kind: 'broken' } : { kind: 'incomplete', hasFailed: true };

    const hasAdvanced = this.failedCheck > this.previousCheck && this.previousCheck >= 0;
    return { kind: !hasAdvanced && this.endsSolution(last) ? 'incomplete' : 'partial' };
  }

  /** The number of checks if all of them pass, and -1 before the first check. */
  private get failedCheck(): number {
    const { step, unmet, openedAt } = this;
    if (openedAt === undefined) return -1;
    if (!unmet) return step.checks.length;
    return step.checks.findIndex((check) => listExpectations(check).includes(unmet.expectation));
  }

  /** Whether the command ends a known solution, and no known solution continues after as many runs of it. */
  private endsSolution({ line }: TypedCommand): boolean {
    const name = commandNameOf(line);
    const runs = this.commands.filter((command) => commandNameOf(command.line) === name).length;
    const solutions = [this.step.solution, ...Object.values(this.step.also ?? {})].map((script) =>
      commandsOf(script).map(commandNameOf),
    );
    const continues = (names: string[]): boolean => names.slice(0, -1).filter((one) => one === name).length >= runs;
    return solutions.some((names) => names.at(-1) === name) && !solutions.some(continues);
  }

  private findStuckPod(cluster: Cluster, openedAt: number): StepSubject | undefined {
    const check = this.step.checks[this.failedCheck];
    if (!check || !isObjectCheck(check) || this.commands.length === 0 || !cluster.transport) return undefined;
    const pod = listCheckedPods(createLabWorld(cluster).client, check).find(
      (one) =>
        Date.parse(one.metadata.creationTimestamp ?? '') > openedAt &&
        !one.metadata.deletionTimestamp &&
        cannotStart(one),
    );
    return pod && { type: 'pod', name: pod.metadata.name, namespace: pod.metadata.namespace };
  }
}
