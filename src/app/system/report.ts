// Reports warnings, progress and failures of the store and the simulation to the user.
import { toError } from '#lib/errors.ts';
import { printable } from '#lib/formats/printable.ts';
import { toDiskError } from './disk.ts';
import { formatUserMessage } from './invocation.ts';
import { isStderrTerminal, writeError } from './stdio.ts';

export interface AdvanceProgress {
  from: number;
  now: number;
  until: number;
}

/** Progress callback for a long clock advance; called without an argument when it is done. */
export type OnAdvanceProgress = (reached?: AdvanceProgress) => void;

/** Warnings that are deferred while the app occupies the screen. */
let deferredWarnings: string[] | undefined;

let warningCount = 0;

/** The number of warnings in this process so far. */
export const countWarnings = (): number => warningCount;

/** Prints a nonfatal warning. */
export function warn(text: string): void {
  warningCount += 1;
  if (deferredWarnings) deferredWarnings.push(text);
  else writeError(`warning: ${text}\n`);
}

/** Collects warnings instead of printing them. The returned function ends this, and returns them. */
export function deferWarnings(): () => string[] {
  const texts: string[] = [];
  deferredWarnings = texts;
  return () => {
    deferredWarnings = undefined;
    return texts;
  };
}

/** Defers warnings until the process exits. For full-screen programs. */
export function deferWarningsUntilExit(): void {
  const stop = deferWarnings();
  process.once('exit', () => stop().forEach(warn));
}

/** Tells the user why the program is not responding. Each method returns a function to call when the wait is over. */
interface WaitReporter {
  lock(holder: { pid: string; host: string }): () => void;
  newCluster(): () => void;
}

let waitReporter: WaitReporter = {
  lock({ pid, host }) {
    writeError(`cka-lab: waiting for process ${pid} on ${host}, which is using the lab's data...\n`);
    return () => {};
  },
  newCluster() {
    // A script gets the same output from every installation.
    if (!isStderrTerminal()) return () => {};
    writeError('cka-lab: creating the cluster (first use only)...');
    return () => writeError('\r\x1b[K');
  },
};

/** For full-screen programs. */
export function setWaitReporter(reporter: WaitReporter): void {
  waitReporter = reporter;
}

let isCreatingCluster = false;

/** Shows one line while `create` runs, even if the cluster is derived from another new one. */
export function reportClusterCreation<Result>(create: () => Result): Result {
  if (isCreatingCluster) return create();
  const endNotice = waitReporter.newCluster();
  isCreatingCluster = true;
  try {
    return create();
  } finally {
    isCreatingCluster = false;
    endNotice();
  }
}

/** The holder comes from a file, which may have been synced from another computer. */
export const reportLockWait = ({ pid, host }: { pid: number; host: string }): (() => void) =>
  waitReporter.lock({ pid: printable(String(pid)), host: printable(String(host)) });

/** Prints the internal errors that the simulation recovered from. */
export function reportInternalErrors({ internalErrors }: { internalErrors: string[] }): void {
  for (const message of internalErrors.splice(0)) warn(message);
}

const shareOf = ({ from, now, until }: AdvanceProgress): number => (until > from ? (now - from) / (until - from) : 0);

export const formatAdvanceProgress = (reached: AdvanceProgress): string =>
  `Advancing the cluster clock: ${new Date(reached.now).toISOString().slice(0, 19)}Z (${Math.floor(shareOf(reached) * 100)}%)`;

/**
 * Reports the progress of a clock advance on a terminal's status line. Without a terminal, prints separate lines, and
 * only if the user requested the advance.
 */
export function createAdvanceReporter(isRequested: boolean): OnAdvanceProgress {
  let terminal: boolean | undefined;
  let tenths = 0;
  return (reached) => {
    // Checked lazily, because few commands report progress and the check loads a Node module.
    terminal ??= isStderrTerminal();
    if (!reached) {
      if (terminal) writeError('\r\x1b[K');
      return;
    }
    const share = shareOf(reached);
    const text = formatAdvanceProgress(reached);
    if (terminal) writeError(`\r\x1b[K${text}`);
    else if (isRequested && Math.floor(share * 10) > tenths) writeError(`${text}\n`);
    tenths = Math.max(tenths, Math.floor(share * 10));
  };
}

/** Prints the fatal message for an internal error or a disk error. */
export function reportFailure(program: string, failure: unknown): void {
  const error = toDiskError(failure);
  const { message, stack, cause } = toError(error);
  writeError(formatUserMessage(`${program}: ${message}\n`));
  if (process.env.CKA_LAB_STRICT) writeError(`${stack}\n${cause instanceof Error ? cause.stack : ''}\n`);
}
