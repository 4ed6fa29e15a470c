// Drives a command by servicing its waits in real time. The lease is released during each wait.
import { fromBytes } from '#lib/formats/bytes.ts';
import type { ChangeWait, EditorResult, ListenWait, Program, ServeWait, Wait, WaitResult } from '#lib/sim/index.ts';
import { keepAliveInterval } from '../cluster/clock.ts';
import { type ClusterLease, ClusterReplacedError, type LeasedCluster } from '../cluster/lease.ts';
import { type EventQueueState, nextEventTime } from '../cluster/leasedCluster.ts';
import { sleep } from '../system/sleep.ts';
import { readAllStdin, readStdinLine } from '../system/stdio.ts';
import { editInRealEditor } from './editor.ts';
import { runExternalProgram } from './externalProgram.ts';

/** How often a waiting command polls for changes, in milliseconds. */
const pollInterval = 50;

type AnyLease = Pick<
  ClusterLease<EventQueueState, LeasedCluster<EventQueueState>>,
  'cluster' | 'clusterId' | 'resume' | 'suspend' | 'due' | 'isStale'
>;

type Ports = ListenWait | ServeWait;

/**
 * The program has come to where it wants to listen or to catch signals, for which nothing may block: listen.ts takes it
 * from there.
 */
export interface PendingListen {
  listens: Ports | ChangeWait;
}

/**
 * Runs the program to completion, or returns undefined if `isOver`, which is called before each wait, returns true. The
 * lease is held on entry and on return.
 */
export function driveProgram<Result>(
  program: Program<Result>,
  lease: AnyLease,
  isOver: () => boolean = () => false,
): Result | undefined | PendingListen {
  for (let result: WaitResult; ;) {
    const step = program.next(result);
    if (step.done) return step.value;
    if (isOver()) return undefined;
    if (
      step.value.for === 'listen' ||
      step.value.for === 'serve' ||
      (step.value.for === 'change' && step.value.catches)
    )
      return { listens: step.value };
    result = performWait(step.value, lease);
  }
}

/**
 * Blocks until the wait ends, and throws if another process replaced the cluster in the meantime. Waiting for input is
 * exempt, because an earlier command in the pipeline may create the cluster.
 */
export function performWait(wait: Exclude<Wait, Ports>, lease: AnyLease): WaitResult {
  const { clusterId } = lease;
  const result = waitWithoutLease(wait, lease);
  if (lease.clusterId === clusterId || wait.for === 'input' || wait.for === 'program') return result;
  throw new ClusterReplacedError(wait.for === 'editor' ? `Your changes are in ${(result as EditorResult).path}.` : '');
}

function waitWithoutLease(wait: Exclude<Wait, Ports>, lease: AnyLease): WaitResult {
  const next = nextEventTime(lease.cluster);
  lease.suspend();
  try {
    switch (wait.for) {
      case 'change':
        return waitUntil(Math.min(wait.until ?? Number.POSITIVE_INFINITY, next), lease, true);
      case 'instant':
        return waitUntil(wait.at, lease, false);
      case 'editor':
        return editInRealEditor(wait);
      case 'program':
        return runExternalProgram(wait);
      case 'input':
        return fromBytes(readAllStdin(wait.limit));
      case 'line':
        return readStdinLine();
    }
  } finally {
    lease.resume();
  }
}

/**
 * Sleeps until the cluster time reaches `instant` or, if `changes` is set, until another process changes the cluster.
 */
function waitUntil(instant: number, lease: AnyLease, changes: boolean): undefined {
  let lastKeepAlive = lease.due();
  for (let left = instant - lastKeepAlive; left > 0; left = instant - lease.due()) {
    if (changes && lease.isStale()) return;
    sleep(Math.min(left, pollInterval));
    if (lease.due() - lastKeepAlive < keepAliveInterval) continue;
    lastKeepAlive = lease.due();
    lease.resume();
    lease.suspend();
    // The keep-alive may have caused changes, which cannot be detected here, so assume that it did.
    if (changes) return;
  }
}
