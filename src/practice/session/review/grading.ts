// Loads and grades the recorded states of an attempt. Each distinct state is graded once, and its grade is cached.

import { copyClusterState } from '#cluster/copy.ts';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import { getOwn } from '#lib/json.ts';
import { runCancelable } from '#lib/sim/index.ts';
import { findOpenFault } from '../../diagnosis/incident/evidence.ts';
import type { CheckSpec } from '../../labs/checks/kind.ts';
import { isSafeguardsCheck } from '../../labs/checks/safeguards/spec.ts';
import { type CheckResult, checkStatusOf, givenFilesOf, type Lab, type LabScore } from '../../labs/index.ts';
import type { AttemptRecord, AttemptStore, StateGrade } from '../../review/record.ts';
import type { GradeSeries } from '../../review/slips.ts';
import { buildTimeline, type Checkpoint, listCheckpoints, type Timeline } from '../../review/timeline.ts';
import type { GradingProgress } from '../../review/types.ts';
import { scoreLab } from '../../runner/score.ts';
import type { WorkFileReader } from '../../runner/userFiles.ts';
import { tryScriptOnUserState } from '../../terminal/scripts/userScript.ts';
import { labForTask } from '../exams/hosts.ts';
import type { SessionStore } from '../sessionStore.ts';

/** With this, another process reads a record exactly as the app did, although the attempt may have continued. */
export interface AttemptSnapshot {
  eventCount: number;
  live: ClusterState | undefined;
}

/** All events so far, and only the states that are saved. */
export const savedSnapshot: AttemptSnapshot = { eventCount: Number.MAX_SAFE_INTEGER, live: undefined };

/** The checkpoint with this index, or the result of running `script` there. */
export interface GradingTarget {
  index: number;
  script?: string;
}

/** The check of the safeguards has no result while it holds, but needs a grade to show which command broke it. */
const listCheckGrades = ({ checks }: Lab, { results }: LabScore): StateGrade['checks'] =>
  checks.map(({ id }) => {
    const result = results.find((each) => each.id === id);
    return { id, holds: !result || checkStatusOf(result) !== 'failed', findings: result?.findings ?? [] };
  });

type RecordReader = Pick<AttemptStore, 'read' | 'recordFiles' | 'readState' | 'readFile' | 'readGrades' | 'saveGrades'>;

export class RecordedAttempt {
  readonly record: AttemptRecord;
  readonly lab: Lab;
  readonly timeline: Timeline;
  /** The state before each step, followed by the state after the last one. */
  readonly checkpoints: readonly Checkpoint[];
  /** A copy of the cluster in use, if the attempt is in progress. */
  private readonly live: ClusterState | undefined;
  private readonly checkpointKeys: readonly string[];
  /** The value is undefined for a state that turned out to be damaged. */
  private readonly grades: Map<string, StateGrade | undefined>;

  /** With a `snapshot`, no lock is taken. */
  constructor(
    store: SessionStore,
    private readonly attemptStore: RecordReader,
    readonly id: number,
    snapshot?: AttemptSnapshot,
  ) {
    // Under the lease, no other terminal can change the cluster between copying it and reading the record.
    const readLive = ({ state }: Cluster): [AttemptRecord, ClusterState?] => {
      if (state.attempt?.id !== id) return [attemptStore.read(id)];
      attemptStore.recordFiles(id, state.attempt.place);
      return [attemptStore.read(id), copyClusterState(state)];
    };
    if (snapshot) {
      const record = attemptStore.read(id);
      [this.record, this.live] = [{ ...record, events: record.events.slice(0, snapshot.eventCount) }, snapshot.live];
    } else
      [this.record, this.live] =
        store.readProgress().opened?.attempt === id ? store.withCluster(readLive) : [attemptStore.read(id)];

    this.lab = labForTask(this.record.setup.template, this.record.setup);
    this.timeline = buildTimeline(this.record.events, (name) => this.isGraded(name));

    const last = this.live ? 'live' : this.timeline.close?.state;
    this.checkpoints = listCheckpoints(this.timeline, this.record.isTruncated ? undefined : last);
    this.checkpointKeys = this.checkpoints.map(({ cluster, files }) =>
      JSON.stringify([cluster, ...Object.entries(files).filter(([name]) => this.isGraded(name))]),
    );

    this.grades = new Map(Object.entries(attemptStore.readGrades(id)));
  }

  get snapshot(): AttemptSnapshot {
    return { eventCount: this.record.events.length, live: this.live };
  }

  get isInProgress(): boolean {
    return this.live !== undefined;
  }

  /** Whether the user has changed the cluster or a file that is graded. */
  get hasChanges(): boolean {
    return this.timeline.steps.some(({ kind, change }) => change !== undefined || kind === 'files');
  }

  isGraded(name: string): boolean {
    // A kustomization can refer to any file.
    return this.lab.checks.some(
      ({ as, path, paths = [] }: CheckSpec & { as?: string; path?: string; paths?: string[] }) =>
        as === 'kustomization' || [path, ...paths].some((each) => each?.replace(/^\.\//, '') === name),
    );
  }

  /** Returns a cluster that the caller may modify, or undefined if it is not available. */
  loadState({ cluster }: Checkpoint): ClusterState | undefined {
    if (cluster === undefined || !this.record.isRestorable) return undefined;
    return cluster === 'live'
      ? this.live && copyClusterState(this.live)
      : this.attemptStore.readState(this.id, cluster);
  }

  /** Returns the text of each file of the working directory, or undefined for a file that was too large to record. */
  loadFiles({ files }: Checkpoint): Record<string, string | undefined> {
    return Object.fromEntries(
      Object.entries(files).map(([name, version]) => [name, this.attemptStore.readFile(this.id, name, version)]),
    );
  }

  /** The working directory at a checkpoint, with the times at which its files were modified. */
  openDirectory(checkpoint: Checkpoint): { names: string[]; read: WorkFileReader } {
    const texts = this.loadFiles(checkpoint);
    const read: WorkFileReader = (path, until = Number.POSITIVE_INFINITY) => {
      const name = path.replace(/^\.\//, '');
      const version = getOwn(checkpoint.files, name);
      return version && version.modifiedAt <= until ? texts[name] : undefined;
    };
    return { names: Object.keys(texts), read };
  }

  private keyOf({ index, script }: GradingTarget): string {
    return [this.checkpointKeys[index], script].filter((part) => part !== undefined).join('\n');
  }

  /** Returns undefined if the target has not been graded, or cannot be. */
  gradeOf(target: GradingTarget): StateGrade | undefined {
    return this.grades.get(this.keyOf(target));
  }

  /** The grades that are known so far. */
  get gradeSeries(): GradeSeries {
    return this.checkpoints.map((_, index) => this.gradeOf({ index }));
  }

  /** The results of the last state, if it has been graded. */
  get lastResults(): CheckResult[] | undefined {
    const grade = this.gradeOf({ index: this.checkpoints.length - 1 });
    return (
      grade &&
      this.lab.checks.flatMap(({ id, kind, title, weight }) => {
        const { holds = true, findings = [] } = grade.checks.find((check) => check.id === id) ?? {};
        if (holds && isSafeguardsCheck({ kind })) return [];
        return { id, kind, title, weight, passed: holds, points: holds ? weight : 0, findings };
      })
    );
  }

  /** Returns one target for each distinct state that can be graded and has no grade yet. Defaults to all checkpoints. */
  listUngraded(targets: readonly GradingTarget[] = this.checkpoints.map((_, index) => ({ index }))): GradingTarget[] {
    if (!this.record.isRestorable) return [];
    return [...new Map(targets.map((target) => [this.keyOf(target), target]))]
      .filter(([key, { index }]) => !this.grades.has(key) && this.checkpoints[index]?.cluster !== undefined)
      .map(([, target]) => target);
  }

  /** Takes the result of `computeGrade`, which may have run in another process. */
  setGrade(target: GradingTarget, grade: StateGrade | undefined): void {
    this.grades.set(this.keyOf(target), grade);
  }

  /** Takes the score of the latest check as the grade of the last state, unless the user has changed that since. */
  adoptCheck(score: LabScore): void {
    const { events, steps } = this.timeline;
    const position = events.findLastIndex(({ type }) => type === 'check');
    const check = events[position];
    if (check?.type !== 'check' || check.score?.points !== score.points) return;
    if (events.slice(position).some((event) => 'step' in event) || steps.some(({ at }) => at > check.at)) return;

    const isRepaired = this.lab.incident && score.passed;
    const grade = {
      points: score.points,
      checks: listCheckGrades(this.lab, score),
      ...(isRepaired && { openFault: -1 }),
    };
    this.setGrade({ index: this.checkpoints.length - 1 }, grade);
  }

  /** Slow. The grade is saved with the record, unless it depends on the cluster in use. */
  computeGrade(target: GradingTarget): StateGrade | undefined {
    const { index, script } = target;
    const checkpoint = this.checkpoints[index];
    const known = this.gradeOf(target);
    if (known || !checkpoint) return known;
    const grade = runCancelable(() =>
      script === undefined ? this.gradeCheckpoint(checkpoint) : this.gradeScript(checkpoint, script),
    );
    // Another process may have saved grades in the meantime.
    if (grade && checkpoint.cluster !== 'live')
      this.attemptStore.saveGrades(this.id, { ...this.attemptStore.readGrades(this.id), [this.keyOf(target)]: grade });
    return grade;
  }

  /** Grades all checkpoints. Yields before each state that has to be graded. */
  *grade(): Generator<GradingProgress, GradeSeries> {
    const pending = this.listUngraded();
    for (const [i, target] of pending.entries()) {
      yield { n: i + 1, of: pending.length };
      this.setGrade(target, this.computeGrade(target));
    }
    return this.gradeSeries;
  }

  private gradeScript(checkpoint: Checkpoint, script: string): StateGrade | undefined {
    const state = this.loadState(checkpoint);
    if (!state) return undefined;
    const cluster = new Cluster(state, false);
    tryScriptOnUserState(cluster, script);
    const files = givenFilesOf(this.lab);
    const score = scoreLab(this.lab, cluster, this.record.setup.before, (path) => files[path]);
    return { points: score.points, checks: listCheckGrades(this.lab, score) };
  }

  private gradeCheckpoint(checkpoint: Checkpoint): StateGrade | undefined {
    const { lab } = this;
    const state = this.loadState(checkpoint);
    const { names, read } = this.openDirectory(checkpoint);
    if (!state || names.some((name) => read(name) === undefined && this.isGraded(name))) return undefined;

    const cluster = new Cluster(state, false);
    const score = scoreLab(lab, cluster, this.record.setup.before, read);
    const { points } = score;
    const checks = listCheckGrades(this.lab, score);
    if (!lab.incident) return { points, checks };

    const open = points === 100 ? undefined : findOpenFault(cluster, lab.incident, workHostOf(state).name);
    return { points, checks, openFault: open ? lab.incident.faults.indexOf(open) : -1 };
  }
}
