// The last command that failed, which `cka-lab why` explains. It is kept outside the cluster, because it has local paths.

import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ignoreErrors } from '#lib/errors.ts';
import type { SavedShell } from '#practice/terminal/index.ts';
import { interruptedStatus, mayFailSilently } from '#practice/terminal/lineOutcome.ts';

type FailedCommand =
  /** kubectl or helm in the user's own shell. */
  | { argv: readonly string[]; cwd: string; kubeconfig: string | undefined; input: string | undefined }
  /** A line on a simulated host. `shown` is what the user has typed, if that differs, and `input` was piped to it. */
  | { shell: SavedShell; line: string; shown: string; input?: string }
  /** scp in the user's own shell, which cannot be repeated without writing the user's files. */
  | { shown: string };

interface SavedFailure {
  clusterId: string;
  at: number;
  command: FailedCommand;
  output: string;
  /** Its first error, if it had one. */
  error?: string | undefined;
  /** For an interrupted command, which may only have been watching: the failures before it, the latest first. */
  earlier?: LoadedFailure[];
}

export type LoadedFailure = Omit<SavedFailure, 'earlier'> & { isLatest: boolean };

type FailureDetails = Pick<SavedFailure, 'command' | 'output' | 'error'>;

interface FailureOwner {
  readonly directory: string;
  readonly clusterId: string;
}

const latestPath = ({ directory }: FailureOwner): string => join(directory, 'last-failure.json');
const earlierPath = ({ directory }: FailureOwner): string => join(directory, 'earlier-failure.json');

export const maxFailureOutput = 16 * 1024;
/** After this many milliseconds, the user has moved on. */
const maxAge = 15 * 60_000;

const maxEarlierFailures = 3;

/** Returns the saved text. */
function saveFailure(owner: FailureOwner, details: FailureDetails, isInterrupted: boolean): string {
  // Only the oldest one has certainly failed, so it is always kept.
  const earlier = (isInterrupted ? listLastFailures(owner) : []).filter(
    (_, i, all) => i < maxEarlierFailures - 1 || i === all.length - 1,
  );
  const text = JSON.stringify({
    clusterId: owner.clusterId,
    at: Date.now(),
    ...details,
    earlier,
  } satisfies SavedFailure);
  writeFileSync(latestPath(owner), text, { mode: 0o600 });
  return text;
}

/** Ctrl-C kills a process without notice, so a waiting one counts as interrupted until it calls the returned function. */
export function recordWaiting(owner: FailureOwner, details: FailureDetails): () => void {
  const path = latestPath(owner);
  const read = (): string | undefined => ignoreErrors(() => readFileSync(path, 'utf8'));
  const previous = read();
  const saved = ignoreErrors(() => saveFailure(owner, details, true));

  return () => {
    if (read() === saved) ignoreErrors(() => (previous ? writeFileSync(path, previous) : rmSync(path)));
  };
}

/** Never fails the command. curl exits with 0 after an HTTP error, so `why` has to run it again to find out. */
export function recordOutcome(owner: FailureOwner, line: string, status: number, describe: () => FailureDetails): void {
  ignoreErrors(() => {
    if (status === 0 && !mayFailSilently(line)) renameSync(latestPath(owner), earlierPath(owner));
    else saveFailure(owner, describe(), status === interruptedStatus);
  });
}

export function forgetLastFailure(owner: FailureOwner): void {
  for (const path of [latestPath(owner), earlierPath(owner)]) ignoreErrors(() => rmSync(path));
}

/** The latest comes first. Returns none of another cluster, or from a damaged file. */
export function listLastFailures(owner: FailureOwner): LoadedFailure[] {
  const read = (path: string): SavedFailure | undefined => ignoreErrors(() => JSON.parse(readFileSync(path, 'utf8')));
  const latest = read(latestPath(owner));
  const failure = latest ?? read(earlierPath(owner));
  if (failure?.clusterId !== owner.clusterId || !failure.command) return [];

  const { earlier, ...last } = failure;
  return [{ ...last, isLatest: true }, ...(Array.isArray(earlier) ? earlier : [])].map((each) => ({
    ...each,
    isLatest: each.isLatest && failure === latest && Date.now() - each.at < maxAge,
  }));
}
