// The slow part of ticking a lab, which runs in another process. It takes no lock and saves no result.
import { openClusterCopy } from '#cluster/fork.ts';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { getOwn } from '#lib/json.ts';
import { runCancelable } from '#lib/sim/index.ts';
import { givenFilesOf, type LabScore } from '../../labs/index.ts';
import { scoreLab } from '../../runner/score.ts';
import { loadWork } from '../review/diagnosis.ts';
import { RecordedAttempt, savedSnapshot } from '../review/grading.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';
import { measureRecovery } from './recovery.ts';

export interface TickJob {
  attempt: number;
  /** `start` grades the task as it was opened. */
  goal: 'start' | 'score' | 'recovery';
  /** The cluster in use. */
  state: ClusterState;
}

/** Plain JSON. */
export interface TickJobResult {
  score?: LabScore;
  /** In milliseconds. */
  recovery?: number;
}

export function runTickJob(store: SessionStore, { attempt: id, goal, state }: TickJob): TickJobResult {
  if (!store.attempts) throw new SessionError('Attempts are not recorded here.');

  const attempt = new RecordedAttempt(store, store.attempts, id, { ...savedSnapshot, live: state });
  const { lab, record } = attempt;
  if (goal === 'recovery')
    return { recovery: runCancelable(() => measureRecovery(lab, openClusterCopy(state), record.setup.before)) };

  const graded = goal === 'start' ? loadWork(store, attempt)?.task.start : state;
  if (!graded) return {};

  const readFile = (path: string, until?: number): string | undefined =>
    goal === 'start' ? getOwn(givenFilesOf(lab), path.replace(/^\.\//, '')) : store.readFile(lab.id, path, until);
  return { score: scoreLab(lab, new Cluster(graded, false), record.setup.before, readFile) };
}
