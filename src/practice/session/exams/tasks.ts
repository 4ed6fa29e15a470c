// Exam tasks. Each has a separate cluster, which is suspended while another task is open and graded at the end.
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { bastionOf } from '#cluster/state.ts';
import {
  type ExamRecord,
  givenFilesOf,
  type Lab,
  type RunningExam,
  type RunningTask,
  type LabScore,
  type TaskRecord,
  declaredReleaseOf,
} from '../../labs/index.ts';
import { type SessionStore, SessionError } from '../sessionStore.ts';
import { labForTask, sshHostsOfTask, withExamBastion, withTaskHosts } from './hosts.ts';
import {
  examEndTime,
  isOver,
  minute,
  accrueTaskTime,
  sinceOpened,
  elapsedExamTime,
  examDeadline,
  readExamClock,
  wallDeadline,
} from './clock.ts';
import { prepareLabCluster } from '../labs/prepare.ts';
import { describeMissingLab } from '../labs/selection.ts';
import { startRecording } from '../review/start.ts';
import { scoreLab, unopenedScore } from '../labs/score.ts';

/** The key under which a task's cluster and files are stored. */
export const taskStorageKey = (n: number): string => `exam/${String(n).padStart(2, '0')}`;

export class ExamTasks {
  /** Cache of labs with their drawn values substituted, because every exam view needs all of them. */
  private readonly filled = new Map<string, Lab>();

  constructor(private readonly store: SessionStore) {}

  labOf(task: RunningTask): Lab {
    const key = JSON.stringify([task.lab, task.values, task.hostnames]);
    const known = this.filled.get(key) ?? this.fill(task);
    this.filled.set(key, known);
    return known;
  }

  private fill(task: RunningTask): Lab {
    const template = this.store.labInUse(task.lab);
    if (!template)
      throw new SessionError(
        `This exam uses the lab ${task.lab}, which ${describeMissingLab(task.lab)}. Run \`cka-lab exam finish\` to finish the exam.`,
      );
    return labForTask(template, task);
  }

  /**
   * Suspends the current task and switches to task `n`. If the process is killed between steps, the last step is
   * repeated later.
   */
  change(n: number, from: number | undefined): void {
    if (from !== undefined) this.suspend(from);
    this.prepareOnce(n);
    this.save((exam) => {
      exam.entering = n;
    });
    this.enter();
  }

  suspend(n: number): void {
    const { store } = this;
    const state = store.withCluster((cluster) => cluster.state);
    store.suspend(taskStorageKey(n), state);
    const now = readExamClock(store);
    const bastion = bastionOf(state);
    this.save((exam) => {
      accrueTaskTime(exam, now);
      if (bastion) exam.bastion = bastion;
      taskIn(exam, n).asideAt = elapsedExamTime(exam, now);
    });
  }

  /** Creates a task's cluster when the task is first opened. The exam clock does not count this time. */
  private prepareOnce(n: number): void {
    const { store } = this;
    const exam = store.readExam() as RunningExam;
    const task = taskIn(exam, n);
    if (task.before) return;
    const startedAt = readExamClock(store);
    const lab = this.labOf(task);
    const { state, before } = prepareLabCluster(
      lab,
      withTaskHosts(store.createCluster(lab.profile, declaredReleaseOf(lab)), exam, task),
    );
    store.writeWorkDirectory(taskStorageKey(n), givenFilesOf(lab));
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
      // Entering the task sets the new deadline, so it must follow even if the process is killed now.
      draft.entering = n;
    });
  }

  /** Activates the cluster of the task that is being opened. */
  enter(): void {
    const { store } = this;
    const exam = store.readExam();
    const task = exam?.tasks.find(({ n }) => n === exam.entering);
    if (!exam || !task) return;
    const now = readExamClock(store);
    const state = store.loadSuspended(taskStorageKey(task.n));
    if (!state) throw new SessionError(`The saved cluster for task ${task.n} was not found.`);
    const entered = (): void =>
      this.save((draft) => {
        draft.current = task.n;
        draft.since = now;
        delete draft.entering;
        delete taskIn(draft, task.n).ahead;
      });
    store.enter(catchUpSuspended(withExamBastion(state, exam, task), task, elapsedExamTime(exam, now)), entered, {
      at: wallDeadline(store, exam),
      name: taskStorageKey(task.n),
    });
  }

  /** Grades the tasks in order, yielding before each one. */
  *graded(exam: RunningExam): Generator<{ n: number; of: number }, ExamRecord> {
    const { store } = this;
    const now = readExamClock(store);
    const duration = exam.minutes * minute;
    const available = exam.tasks.filter(({ lab }) => store.labInUse(lab));
    const tasks: TaskRecord[] = [];
    for (const task of available) {
      yield { n: tasks.length + 1, of: available.length };
      tasks.push(this.gradedTask(exam, task, now));
    }
    const all = tasks.reduce((sum, { weight }) => sum + weight, 0);
    const score = tasks.reduce((sum, { weight, points }) => sum + weight * points, 0) / Math.max(1, all);
    const { title, seed, practice, part, startedAt, pass, notes, notepad } = exam;
    const at = Math.min(examEndTime(exam, now), store.now());
    return {
      ...{
        exam: exam.exam,
        title,
        seed,
        practice,
        ...(part ? { part } : {}),
        startedAt,
        at,
        time: Math.min(duration, elapsedExamTime(exam, now)),
        duration,
      },
      ...{ score: Math.round(score * 10) / 10, pass, tasks, notes, ...(notepad ? { notepad } : {}) },
    };
  }

  private gradedTask(exam: RunningExam, task: RunningTask, now: number): TaskRecord {
    const lab = this.labOf(task);
    const { n, weight, minutes, values, hostnames, flagged, answered } = task;
    const score = this.score(exam, task, lab, now);
    return {
      n,
      lab: lab.id,
      title: lab.title,
      domain: lab.domain,
      competency: lab.competency,
      weight,
      minutes,
      ...(values ? { values } : {}),
      hosts: sshHostsOfTask(task, lab),
      ...(hostnames ? { hostnames } : {}),
      time: task.time + (exam.current === n ? sinceOpened(exam, now) : 0),
      opened: wasOpened(task),
      flagged,
      answered,
      points: score.points,
      results: score.results,
    };
  }

  private score(exam: RunningExam, task: RunningTask, lab: Lab, now: number): LabScore {
    const { store } = this;
    const { n, before } = task;
    const state = wasOpened(task) ? this.stateAtEnd(exam, task, now) : undefined;
    if (!state || !before) return unopenedScore(lab);
    const until = isOver(exam, now) ? examDeadline(exam) : undefined;
    store.attempts?.close(state, until);
    const file = (path: string): string | undefined => store.readFile(taskStorageKey(n), path, until);
    return scoreLab(lab, new Cluster(state, false), before, file);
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

  private save(change: (exam: RunningExam) => void): void {
    this.store.changeExam((exam) => {
      if (exam) change(exam);
      return exam;
    });
  }
}

/** A task that was prepared in advance but never opened cannot contain any work. */
export const wasOpened = ({ before, ahead }: RunningTask): boolean => before !== undefined && !ahead;

const taskIn = (exam: RunningExam, n: number): RunningTask => exam.tasks.find((task) => task.n === n) as RunningTask;

/**
 * Long enough for the cluster to settle. More time would only garbage-collect traces of the user's work: old Events,
 * CertificateSigningRequests and finished Jobs.
 */
const maxCatchUpTime = 10 * minute;

/** Advances a suspended cluster by the exam time that has passed since it was suspended. */
function catchUpSuspended(state: ClusterState, { asideAt }: RunningTask, used: number): ClusterState {
  const cluster = new Cluster(state, false);
  cluster.advance(cluster.now + Math.max(0, Math.min(maxCatchUpTime, used - (asideAt ?? used))));
  return cluster.state;
}
