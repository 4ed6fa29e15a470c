// The exam's terminal, which all tasks share: its saved tabs, and the clusters of the hosts that they are logged in to.
import { Cluster } from '#cluster/index.ts';
import type { RunningExam, RunningTask } from '../../progress/index.ts';
import type { TerminalState } from '../../terminal/index.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';
import { findTaskOfHost } from './hosts.ts';
import { taskStorageKey } from './tasks.ts';

const findTask = (exam: RunningExam | undefined, n = exam?.current): RunningTask | undefined =>
  exam?.tasks.find((task) => task.n === n);

/** Tasks without a host have no common base host, so each has its own terminal. */
function findOwner(exam: RunningExam): RunningExam | RunningTask {
  const task = findTask(exam);
  return task && task.host === undefined ? task : exam;
}

export class ExamTerminal {
  constructor(private readonly store: SessionStore) {}

  /** Changes when the open tabs must be closed. Undefined if there is no exam, or it is paused. */
  get id(): string | undefined {
    const exam = this.store.readExam();
    const task = findTask(exam);
    if (!exam || !task || exam.pausedAt !== undefined) return undefined;
    return `exam/${exam.startedAt}/${task.host === undefined ? task.n : 'all'}`;
  }

  /** False before the first task, and in the exams of early releases, whose tasks have no host to log in to. */
  get isShared(): boolean {
    return findTask(this.store.readExam())?.host !== undefined;
  }

  get connectedTask(): number | undefined {
    return this.store.readExam()?.current;
  }

  read(): TerminalState | undefined {
    const exam = this.store.readExam();
    return exam && (findOwner(exam).terminal as TerminalState | undefined);
  }

  update(change: (saved: TerminalState | undefined) => TerminalState): void {
    this.store.changeExam((exam) => {
      if (!exam || !findTask(exam)) return exam;
      const owner = findOwner(exam);
      owner.terminal = { ...structuredClone(change(owner.terminal as TerminalState | undefined)) };
      return exam;
    });
  }

  /** Returns the number of the task whose cluster has one of these hosts. */
  findTaskOf(hosts: readonly string[]): number | undefined {
    const exam = this.store.readExam();
    return exam && hosts.map((host) => findTaskOfHost(exam, host)).find((n) => n !== undefined);
  }

  /** Returns a copy of the cluster of a task that is not connected. No time passes in it. */
  loadSuspended(n: number): Cluster {
    const state = this.store.loadSuspended(taskStorageKey(n));
    if (!state) throw new SessionError(`The saved cluster for task ${n} was not found.`);
    return new Cluster(state, false);
  }

  /** Runs `action` on the cluster of a task that is not connected, and saves its changes. */
  changeSuspended<Result>(n: number, action: (cluster: Cluster) => Result): Result {
    const { store } = this;
    const suspendedAt = (): number | undefined => findTask(store.readExam(), n)?.asideAt;
    const before = suspendedAt();
    const cluster = this.loadSuspended(n);
    const result = action(cluster);
    store.transact(() => {
      if (this.connectedTask === n || suspendedAt() !== before)
        throw new SessionError('The exam was continued in another window.');
      store.suspend(taskStorageKey(n), cluster.state);
    });
    return result;
  }
}
