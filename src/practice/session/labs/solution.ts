// The worked solutions of the open lab, of recorded attempts and of exam tasks. Getting one records nothing.

import { openClusterCopy } from '#cluster/fork.ts';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { runCancelable } from '#lib/sim/index.ts';
import { explainLab, givenFilesOf, type Lab, type LabSnapshot } from '../../labs/index.ts';
import type { ExamRecord } from '../../progress/index.ts';
import { scoreLab } from '../../runner/score.ts';
import { deriveWalkthrough, listScriptSteps } from '../../walkthrough/derive.ts';
import { isReadOnly } from '../../walkthrough/readOnly.ts';
import { listTypedLines, type WalkthroughStep } from '../../walkthrough/types.ts';
import { typeActions } from '../../walkthrough/typing.ts';
import { labForTask } from '../exams/hosts.ts';
import { type RecordedAttempt, savedSnapshot } from '../review/grading.ts';
import { openRecord } from '../review/records.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';
import { createTaskInput } from '../starts/index.ts';
import { loadOrPrepareStart } from '../starts/setup.ts';
import { recordSolution } from './results.ts';

export type { TypedLine, WalkthroughAction, WalkthroughStep } from '../../walkthrough/types.ts';

export interface WorkedSolution {
  lab: Lab;
  steps: readonly WalkthroughStep[];
  /** Markdown, without the links that a step cites. */
  explanation: string;
  /** The number of leading steps that only investigate. They count as hints, and the next one as the solution. */
  investigationSteps: number;
}

interface StartingState {
  state: ClusterState;
  before: LabSnapshot;
}

const investigates = (step: WalkthroughStep): boolean =>
  listTypedLines([step]).every(({ command, edit }) => !edit && isReadOnly(command));

const cacheKeyOf = (lab: Lab, attempt: number | undefined): string => JSON.stringify([attempt, lab.id, lab.solution]);

export class Solutions {
  /** The steps that were derived last. Each F4 needs them again. */
  private cached: { key: string; steps: WalkthroughStep[] } | undefined;

  constructor(private readonly store: SessionStore) {}

  ofOpenLab(lab: Lab, shownHints: readonly string[]): WorkedSolution {
    const { opened } = this.store.readProgress();
    const canRun = !lab.steps && !opened?.real;
    const steps = canRun ? this.derive(lab, opened?.attempt, () => this.prepareStart(lab)) : listScriptSteps(lab);
    return describeSolution(lab, steps, shownHints);
  }

  ofAttempt(id: number): WorkedSolution {
    const attempt = openRecord(this.store, id);
    if (!attempt) throw new SessionError(`The record of attempt ${id} cannot be read.`);
    const { lab, record } = attempt;
    return describeSolution(
      lab,
      this.derive(lab, id, () => this.prepareStart(lab, record.setup)),
    );
  }

  /** `attempt` is the task's record, if the user has opened the task. Returns undefined if its lab is no longer available. */
  ofExamTask(task: ExamRecord['tasks'][number], attempt: number | undefined): WorkedSolution | undefined {
    if (attempt !== undefined && openRecord(this.store, attempt)) return this.ofAttempt(attempt);
    const template = this.store.labInUse(task.lab);
    if (!template) return undefined;

    const lab = labForTask(template, task);
    const hosts = { host: task.hosts?.[0], hostnames: task.hostnames };
    return describeSolution(
      lab,
      this.derive(lab, undefined, () => this.prepareStart(lab, hosts)),
    );
  }

  /** Call when a step that changes something is shown outside the open lab. */
  recordSeen({ lab }: WorkedSolution): void {
    recordSolution(this.store, lab);
  }

  /** Slow, and takes no lock. Returns undefined if the record lacks the starting state. */
  deriveFromRecord(lab: Lab, attempt: RecordedAttempt): WalkthroughStep[] | undefined {
    const start = this.loadRecordedStart(attempt);
    return start && deriveOrListSteps(lab, start);
  }

  /** Takes the result of `deriveFromRecord` from another process. Steps that the user may have seen stay. */
  adopt(lab: Lab, attempt: number, steps: WalkthroughStep[]): void {
    const key = cacheKeyOf(lab, attempt);
    if (this.cached?.key !== key) this.cached = { key, steps };
  }

  /** A retry begins in the middle, so its start is that of the attempt that it continues. */
  private loadRecordedStart(attempt: RecordedAttempt | undefined): StartingState | undefined {
    // The record of a final check starts with the answer.
    if (!attempt || attempt.lab.answerFiles) return undefined;
    const { checkpoints, record } = attempt;
    if (record.header.retryOf)
      return this.loadRecordedStart(openRecord(this.store, record.header.retryOf.attempt, savedSnapshot));
    // Time changes a cluster too: a rollout that has passed its deadline makes `rollout status` fail.
    const state = attempt.loadState({ cluster: record.start ?? checkpoints[0]?.cluster, files: {} });
    return state && { state, before: record.setup.before };
  }

  private prepareStart(
    lab: Lab,
    hosts: TaskHostnames | undefined = this.store.readProgress().opened?.retry,
  ): StartingState {
    const { host, hostnames } = hosts ?? {};
    const task = host !== undefined && hostnames && { n: 1, host, hostnames };
    return loadOrPrepareStart(this.store, task ? createTaskInput(lab, task, [task]) : { lab });
  }

  private derive(lab: Lab, attempt: number | undefined, prepare: () => StartingState): WalkthroughStep[] {
    const key = cacheKeyOf(lab, attempt);
    if (this.cached?.key === key) return this.cached.steps;
    const steps = deriveOrListSteps(lab, this.loadRecordedStart(openRecord(this.store, attempt)) ?? prepare());
    this.cached = { key, steps };
    return steps;
  }
}

type TaskHostnames = { [Key in 'host' | 'hostnames']?: Parameters<typeof createTaskInput>[1][Key] | undefined };

/** The proofs cover the built-in labs. The steps of any other lab are used only if they score 100 points. */
function deriveSteps(lab: Lab, { state, before }: StartingState): WalkthroughStep[] | undefined {
  const { steps } = deriveWalkthrough(lab, openClusterCopy(state)) ?? {};
  if (!steps || !lab.source) return steps;
  const cluster = new Cluster(state, false);
  const files = givenFilesOf(lab);
  const problems = typeActions(
    cluster,
    steps.flatMap(({ actions }) => actions),
  );
  return problems.length === 0 && scoreLab(lab, cluster, before, (path) => files[path]).passed ? steps : undefined;
}

const deriveOrListSteps = (lab: Lab, start: StartingState): WalkthroughStep[] =>
  runCancelable(() => deriveSteps(lab, start)) ?? listScriptSteps(lab);

function describeSolution(
  lab: Lab,
  steps: readonly WalkthroughStep[],
  shownHints: readonly string[] = [],
): WorkedSolution {
  const cited = steps.flatMap(({ docs }) => docs.map(({ url, section }) => `${url}#${section}`));
  const docs = (lab.docs ?? []).filter(({ url, section }) => !cited.includes(`${url}#${section}`));
  // If no step changes anything, the last one has the answer.
  const firstChange = steps.findIndex((step, i) => i === steps.length - 1 || !investigates(step));
  return {
    lab,
    steps,
    explanation: explainLab({ ...lab, docs }, shownHints),
    investigationSteps: Math.max(0, firstChange),
  };
}
