// The last command that failed, which `cka-lab why` explains. It is kept outside the cluster, because it has local paths.
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SavedShell } from '#practice/terminal/index.ts';
import { interruptedStatus, mayFailSilently } from '#practice/terminal/lineOutcome.ts';
import { ignoreErrors } from './attempts/journal.ts';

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
}

interface FailureOwner {
  readonly directory: string;
  readonly clusterId: string;
}

const latestPath = ({ directory }: FailureOwner): string => join(directory, 'last-failure.json');
const earlierPath = ({ directory }: FailureOwner): string => join(directory, 'earlier-failure.json');

export const maxFailureOutput = 16 * 1024;
/** After this many milliseconds, the user has moved on. */
const maxAge = 15 * 60_000;

/** Never fails the command. curl exits with 0 after an HTTP error, so `why` has to run it again to find out. */
export function recordOutcome(
  owner: FailureOwner,
  line: string,
  status: number,
  describe: () => Pick<SavedFailure, 'command' | 'output'>,
): void {
  ignoreErrors(() => {
    if ((status === 0 || status === interruptedStatus) && !mayFailSilently(line))
      return renameSync(latestPath(owner), earlierPath(owner));
    const failure: SavedFailure = { clusterId: owner.clusterId, at: Date.now(), ...describe() };
    writeFileSync(latestPath(owner), JSON.stringify(failure), { mode: 0o600 });
  });
}

export function forgetLastFailure(owner: FailureOwner): void {
  for (const path of [latestPath(owner), earlierPath(owner)]) ignoreErrors(() => rmSync(path));
}

/** Returns undefined if there is none for this cluster, or if its file is damaged. */
export function readLastFailure(owner: FailureOwner): (SavedFailure & { isLatest: boolean }) | undefined {
  const read = (path: string): SavedFailure | undefined => ignoreErrors(() => JSON.parse(readFileSync(path, 'utf8')));
  const latest = read(latestPath(owner));
  const failure = latest ?? read(earlierPath(owner));
  if (failure?.clusterId !== owner.clusterId || !failure.command) return undefined;
  return { ...failure, isLatest: failure === latest && Date.now() - failure.at < maxAge };
}
