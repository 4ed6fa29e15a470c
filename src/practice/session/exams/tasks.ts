// Exam tasks. Each has a separate cluster, which is suspended while another task is connected and graded at the end.

import { setSlowApiServer } from '#cluster/apiServerOutage.ts';
import { copyClusterState } from '#cluster/copy.ts';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { bastionOf } from '#cluster/state.ts';
import { runCancelable } from '#lib/sim/index.ts';
import { givenFilesOf, type Lab, type LabScore, unopenedScore } from '../../labs/index.ts';
import { describeLostSkills } from '../../labs/items/links.ts';
import type { WrongHostWrite } from '../../progress/examRecord.ts';
import type { ExamRecord, RunningExam, RunningTask, TaskRecord } from '../../progress/index.ts';
import { listAbsences } from '../../review/absences.ts';
import type { TimeSpan } from '../../review/record.ts';
import type { PreparedLabCluster } from '../../runner/prepare.ts';
import { scoreLab } from '../../runner/score.ts';
import { describeSavedTask } from '../generatedLabs.ts';
import { describeMissingLab } from '../labs/selection.ts';
import { openRecord } from '../review/records.ts';
import { startRecording } from '../review/start.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';
import { createTaskInput } from '../starts/index.ts';
import { loadOrPrepareStart } from '../starts/setup.ts';
import { listTasksOfStep } from './attempted.ts';
import {
  accrueTaskTime,
  displayedTaskOf,
  elapsedExamTime,
  examDeadline,
  examEndTime,
  isOver,
  listTaskSpans,
  minute,
  readExamClock,
  setDisplayedTask,
  sinceOpened,
  wallDeadline,
} from './clock.ts';
import { labForTask, sshHostsOfTask, withExamBastion } from './hosts.ts';
import { excuseStartingState } from './mistakes.ts';
import { describeOpenFaults } from './openFaults.ts';
import { findWrongHostWrites } from './wrongHost.ts';

export const examStorageKey = 'exam';

/** The key under which a task's cluster and files are stored. */
export const taskStorageKey = (n: number): string => `${examStorageKey}/${String(n).padStart(2, '0')}`;

/** The cluster of a task that is opened for the first time. The exam clock does not count the time since `startedAt`. */
interface PreparedTask extends PreparedLabCluster {
  startedAt: number;
}

interface FinalState {
  state: ClusterState;
  displayed: readonly TimeSpan[] | undefined;
}

/** The result of an exam, of which nothing has been saved yet. */
interface GradedExam {
  record: ExamRecord;
  /** The graded state of each task that was opened. */
  finalStates: FinalState[];
  /** Set if time is up. */
  deadline: number | undefined;
}

export class ExamTasks {
  /** Cache of labs with their drawn values substituted, because every exam view needs all of them. */
  private readonly filled = new Map<string, Lab>();

  constructor(private readonly store: SessionStore) {}

  labOf(task: RunningTask): Lab {
    const key = JSON.stringify([task.lab, task.values, task.hostnames]);
    return this.filled.getOrInsertComputed(key, () => this.fill(task));
  }

  private fill(task: RunningTask): Lab {
    const template = this.store.labInUse(task.lab);
    if (!template)
      throw new SessionError(
        `This exam uses the lab ${task.lab}, which ${describeMissingLab(task.lab)}. Run \`cka-lab exam finish\` to finish the exam.`,
      );
    return labForTask(template, task);
  }

  /** Creates the cluster of a task that has not been opened yet. Saves nothing. */
  prepare(exam: RunningExam, task: RunningTask): PreparedTask {
    const startedAt = readExamClock(this.store);
    this.store.prepareSandbox?.();
    return { ...loadOrPrepareStart(this.store, createTaskInput(this.labOf(task), task, exam.tasks)), startedAt };
  }

  /** Suspends the connected task, connects to task `n` and displays the task `displayed`. Call in a transaction. */
  switchTo(exam: RunningExam, n: number, displayed: number, prepared: PreparedTask | undefined): void {
    // Another window may have opened the task during the preparation.
    const first = taskIn(exam, n).before ? undefined : prepared;
    if (exam.current !== undefined) this.suspend(exam.current, first?.startedAt ?? readExamClock(this.store));
    if (first) this.savePrepared(exam, taskIn(exam, n), first);
    this.enter(n, displayed);
  }

  /** Displays and selects task `n` without connecting to it. Call in a transaction. */
  select(exam: RunningExam, n: number, prepared: PreparedTask | undefined): void {
    const first = taskIn(exam, n).before ? undefined : prepared;
    if (first) this.savePrepared(exam, taskIn(exam, n), first);
    const now = readExamClock(this.store);
    this.save((draft) => {
      setDisplayedTask(draft, n, first?.startedAt ?? now, this.store.now());
      Object.assign(draft, { selected: n, since: now });
    });
  }

  /** `now` is when the user left the task. Call in a transaction. */
  suspend(n: number, now: number): void {
    const { store } = this;
    const state = store.withCluster((cluster) => cluster.state);
    store.suspend(taskStorageKey(n), state);
    const bastion = bastionOf(state);
    this.save((exam) => {
      accrueTaskTime(exam, now);
      if (bastion) exam.bastion = bastion;
      taskIn(exam, n).asideAt = elapsedExamTime(exam, now);
    });
  }

  private savePrepared(exam: RunningExam, task: RunningTask, { state, before, startedAt }: PreparedTask): void {
    const { store } = this;
    const { n } = task;
    setSlowApiServer(state.hosts, exam.hasSlowApiServer === true);
    store.writeWorkDirectory(taskStorageKey(n), givenFilesOf(this.labOf(task)));

    const { values, hostnames, host } = task;
    const setup = { template: store.labInUse(task.lab) as Lab, values, hostnames, host, before };
    startRecording(store, state, setup, taskStorageKey(n), {
      exam: { title: exam.title, startedAt: exam.startedAt, task: n },
    });

    store.suspend(taskStorageKey(n), state);
    const now = readExamClock(store);
    this.save((draft) => {
      draft.paused += Math.max(0, now - startedAt);
      Object.assign(taskIn(draft, n), { before, asideAt: elapsedExamTime(draft, now) });
    });
  }

  /** Activates the cluster of task `number`, if there is one. Call in a transaction. */
  enter(number: number | undefined, displayed?: number): void {
    const { store } = this;
    const exam = store.readExam();
    const task = exam?.tasks.find(({ n }) => n === number);
    if (!exam || !task) return;

    const now = readExamClock(store);
    const state = store.loadSuspended(taskStorageKey(task.n));
    if (!state) throw new SessionError(`The saved cluster for task ${task.n} was not found.`);

    this.save((draft) => {
      draft.current = task.n;
      draft.since = now;
      if (displayed !== undefined) setDisplayedTask(draft, displayed, now, store.now());
    });

    const resumed = catchUpSuspended(withExamBastion(state, exam, task), task, elapsedExamTime(exam, now));
    const name = taskStorageKey(task.n);
    store.enter(resumed, { at: wallDeadline(store, exam), name }, `${name}/${exam.startedAt}`);
  }

  /** Returns what the user did for other tasks in the cluster of task `n`, by their numbers. */
  findWrongHostWrites(exam: RunningExam, n: number, { attempt }: ClusterState): Map<number, WrongHostWrite[]> {
    const { store } = this;
    const events = (attempt && store.attempts?.readEvents(attempt.id)) ?? [];
    return findWrongHostWrites(exam, taskIn(exam, n), events, (number) => {
      const task = taskIn(exam, number);
      return store.labInUse(task.lab) && this.labOf(task);
    });
  }

  /** Returns the tasks for which the user has worked while `task` was connected. Without a record, connecting counts. */
  private listWorkedTasks(exam: RunningExam, task: RunningTask, state: ClusterState): number[] {
    const attempt = openRecord(this.store, state.attempt?.id);
    if (!attempt) return [task.n];

    const deadline = wallDeadline(this.store, exam);
    const steps = attempt.timeline.steps.filter(({ startedAt }) => startedAt <= deadline);
    return [
      ...steps.flatMap((step) => listTasksOfStep(exam, task, attempt.lab, step)),
      ...this.findWrongHostWrites(exam, task.n, state).keys(),
    ];
  }

  /** Returns the numbers of the tasks that are attempted so far, and the IDs of all records. Grades nothing. */
  findWork(exam: RunningExam): { attempted: number[]; records: number[] } {
    const now = readExamClock(this.store);
    const attempted: number[] = [];
    const records: number[] = [];
    for (const task of exam.tasks.filter(wasConnected)) {
      const state = this.stateAtEnd(exam, task, now);
      if (state) attempted.push(...this.listWorkedTasks(exam, task, state));
      if (state?.attempt) records.push(state.attempt.id);
    }

    return { attempted: [...new Set(attempted)].sort((a, b) => a - b), records };
  }

  /** Grades the tasks in order, yielding before each one. Saves nothing. */
  *graded(exam: RunningExam): Generator<{ n: number; of: number }, GradedExam> {
    const { store } = this;
    const now = readExamClock(store);
    const duration = exam.minutes * minute;
    const available = exam.tasks.filter(({ lab }) => store.labInUse(lab));
    const tasks: TaskRecord[] = [];
    const finalStates: FinalState[] = [];
    const attempted: number[] = [];
    const misplaced: Map<number, WrongHostWrite[]>[] = [];
    const deadline = isOver(exam, now) ? examDeadline(exam) : undefined;
    for (const task of available) {
      yield { n: tasks.length + 1, of: available.length };
      const state = wasConnected(task) ? this.stateAtEnd(exam, task, now) : undefined;
      // The cluster in use keeps running until the result is saved.
      if (state) {
        // In an exam that an earlier release started, the first spans are missing.
        const displayed = task.spans || task.time === 0 ? listTaskSpans(exam, task, now) : undefined;
        finalStates.push({ state: copyClusterState(state), displayed });
        misplaced.push(this.findWrongHostWrites(exam, task.n, state));
        attempted.push(...this.listWorkedTasks(exam, task, state));
      }
      const changed = state !== undefined && openRecord(store, state.attempt?.id)?.hasChanges;
      const graded = this.gradedTask(exam, task, this.score(exam, task, state, deadline), now);
      tasks.push({
        ...graded,
        ...(changed && graded.points < 100 && describeOpenFaults(store, this.labOf(task), state)),
        ...(changed && { changed }),
        ...(changed && graded.points < 100 && { awaitsDiagnosis: true }),
      });
    }

    const away = deadline === undefined ? 0 : this.measureFinalAbsence(exam, finalStates);
    for (const task of tasks) {
      if (task.n === displayedTaskOf(exam)) task.time = Math.max(0, task.time - away);
      const writes = misplaced.flatMap((byTask) => byTask.get(task.n) ?? []);
      if (writes.length > 0) task.wrongHost = writes;
      task.attempted = task.points > 0 || attempted.includes(task.n);
    }

    const all = tasks.reduce((sum, { weight }) => sum + weight, 0);
    const score = tasks.reduce((sum, { weight, points }) => sum + weight * points, 0) / Math.max(1, all);
    const { title, seed, practice, part, startedAt, pass, notes, notepad } = exam;
    const at = Math.min(examEndTime(exam, now), store.now());
    const record: ExamRecord = {
      exam: exam.exam,
      title,
      seed,
      practice,
      ...(part ? { part } : {}),
      startedAt,
      at,
      time: Math.min(duration, elapsedExamTime(exam, now)),
      duration,
      score: Math.round(score * 10) / 10,
      pass,
      tasks,
      notes,
      ...(notepad ? { notepad } : {}),
      ...(deadline !== undefined &&
        finalStates.some(({ state }) => hasLateWork(store, exam, state)) && { hasLateWork: true }),
    };
    return { record, finalStates, deadline };
  }

  /** The milliseconds before the deadline in which the user had left. They are no work on the displayed task. */
  private measureFinalAbsence(exam: RunningExam, finalStates: readonly FinalState[]): number {
    const { store } = this;
    const deadline = wallDeadline(store, exam);
    const events = finalStates
      .flatMap(({ state: { attempt } }) => (attempt && store.attempts?.readEvents(attempt.id)) ?? [])
      .filter(({ at }) => at <= deadline)
      .sort((a, b) => a.at - b.at);

    const displayedAt = exam.displays?.at(-1)?.at;
    const last = displayedAt === undefined ? undefined : listAbsences(events, displayedAt, deadline).at(-1);
    return store.attempts && last && !last.isOver ? last.to - last.from : 0;
  }

  private gradedTask(exam: RunningExam, task: RunningTask, score: LabScore, now: number): TaskRecord {
    const lab = this.labOf(task);
    const { n, weight, minutes, values, hostnames, flagged, answered, pages } = task;
    return {
      n,
      lab: lab.id,
      ...describeSavedTask(this.store, lab),
      title: lab.title,
      domain: lab.domain,
      competency: lab.competency,
      weight,
      minutes,
      ...(values ? { values } : {}),
      hosts: sshHostsOfTask(task, lab),
      ...(hostnames ? { hostnames } : {}),
      time: task.time + (displayedTaskOf(exam) === n ? sinceOpened(exam, now) : 0),
      opened: wasOpened(exam, task),
      flagged,
      answered,
      ...(this.store.readProgress().labs[lab.id] && { seen: true }),
      ...(pages && { pages }),
      points: score.points,
      ...describeLostSkills(lab, score),
      results: score.results.map(({ symptom: _, inputs: __, ...result }) => result),
    };
  }

  private score(
    exam: RunningExam,
    task: RunningTask,
    state: ClusterState | undefined,
    deadline = Number.POSITIVE_INFINITY,
  ): LabScore {
    const { store } = this;
    const { n, before } = task;
    const lab = this.labOf(task);
    const scoreStart = (): LabScore => {
      const start = loadOrPrepareStart(store, createTaskInput(lab, task, exam.tasks));
      return scoreLab(lab, new Cluster(start.state, false), start.before, (path) => givenFilesOf(lab)[path]);
    };
    if (state && before) {
      const file = (path: string, until = deadline): string | undefined =>
        store.readFile(taskStorageKey(n), path, Math.min(until, deadline));
      return excuseStartingState(scoreLab(lab, new Cluster(state, false), before, file), scoreStart);
    }

    if (wasConnected(task) || !wasOpened(exam, task)) return unopenedScore(lab);
    // The user has read the task, but has never logged in to its host.
    const untouched = scoreStart();
    return excuseStartingState(untouched, () => untouched);
  }

  /** Returns the state to grade: the current state, or the state at the deadline if time is up. */
  private stateAtEnd(exam: RunningExam, task: RunningTask, now: number): ClusterState | undefined {
    const { store } = this;
    const place = taskStorageKey(task.n);
    if (exam.current === task.n && exam.pausedAt === undefined) {
      // The first access after the deadline saves the cluster as it was at the deadline. This may be that first access.
      const live = store.withCluster(({ state }) => state);
      return isOver(exam, now) ? store.loadSuspended(place) : live;
    }
    const suspended = store.loadSuspended(place);
    return suspended && catchUpSuspended(suspended, task, elapsedExamTime(exam, examEndTime(exam, now)));
  }

  /** Changes the saved exam, if there is one. */
  save(change: (exam: RunningExam) => void): void {
    this.store.changeExam((exam) => {
      if (exam) change(exam);
      return exam;
    });
  }
}

/** A task that was prepared in advance but never opened cannot contain any work. */
const wasConnected = ({ before }: RunningTask): boolean => before !== undefined;

export const wasOpened = ({ displays = [] }: RunningExam, task: RunningTask): boolean =>
  wasConnected(task) || displays.some((display) => display.task === task.n);

/** Whether the user changed the task's cluster or its working directory after the deadline. */
function hasLateWork(store: SessionStore, exam: RunningExam, { attempt }: ClusterState): boolean {
  return attempt !== undefined && store.attempts?.hasChangesAfter(attempt, wallDeadline(store, exam)) === true;
}

const taskIn = (exam: RunningExam, n: number): RunningTask => exam.tasks.find((task) => task.n === n) as RunningTask;

/**
 * Long enough for the cluster to settle. More time would only garbage-collect traces of the user's work: old Events,
 * CertificateSigningRequests and finished Jobs.
 */
const maxCatchUpTime = 10 * minute;

/** Advances a suspended cluster by the exam time that has passed since it was suspended. */
function catchUpSuspended(state: ClusterState, { asideAt }: RunningTask, used: number): ClusterState {
  const cluster = new Cluster(state, false);
  runCancelable(() => cluster.advance(cluster.now + Math.max(0, Math.min(maxCatchUpTime, used - (asideAt ?? used)))));
  return cluster.state;
}
