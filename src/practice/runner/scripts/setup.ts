// Copies a lab's files to its hosts, and runs the background and foreground scripts of a page.
import type { Cluster } from '#cluster/index.ts';
import type { ShellChange } from '#cluster/state.ts';
import { printable } from '#lib/formats/printable.ts';
import { singleQuoted } from '#lib/formats/stringFormat.ts';
import { toPlainOutput } from '#lib/formats/terminalOutput.ts';
import { getOwn } from '#lib/json.ts';
import { maxScriptWork, scriptWorkLimit } from '#lib/limits.ts';
import { WorkBudget } from '#lib/sim/index.ts';
import { FileError, type ShellFileSystem } from '#linux/shell/index.ts';
import { type HostMachine, startupScript } from '#node/commands/index.ts';
import type { Lab, LabPage, LabScript, SetupProblem, SetupReport } from '../../labs/index.ts';
import { withFileWatch } from '../../terminal/hostFileWatcher.ts';
import type { TerminalState } from '../../terminal/index.ts';
import { applyShellChanges, loginOf } from '../../terminal/login.ts';
import { runScripts, type ScriptLimit } from '../../terminal/scripts/driver.ts';
import { runInstantly } from '../../terminal/scripts/unattended.ts';
import { diffShellState, snapshotShell } from '../../terminal/shellState.ts';
import { openScriptShell, TracedScript } from './run.ts';

const minute = 60_000;
const setupLimits = { total: 120 * minute, withoutProgress: 10 * minute };
const limitDescriptions: Readonly<Record<ScriptLimit, string>> = {
  total: `the limit of ${setupLimits.total / minute} simulated minutes`,
  withoutProgress: `the limit of ${setupLimits.withoutProgress / minute} simulated minutes without progress`,
  work: scriptWorkLimit,
};

/** Creates the parent directories too. Returns the reason if the file cannot be written. */
function writeWithParents(files: ShellFileSystem, path: string, text: string): string | undefined {
  try {
    for (const { index } of path.matchAll(/(?<!^)\//g))
      if (!files.stat(path.slice(0, index))) files.makeDirectory(path.slice(0, index));
    files.write(path, text);
    return undefined;
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return error.message;
  }
}

export function copyHostFiles(cluster: Cluster, { hostFiles = [], files }: Lab): SetupProblem[] {
  const copy = ({ file, host, path, mode }: (typeof hostFiles)[number]): SetupProblem[] => {
    const shell = openScriptShell(cluster, { name: file, host });
    const error = writeWithParents(shell.machine.files, shell.resolve(path), getOwn(files, file) ?? '');
    if (error !== undefined)
      return [{ file: printable(file), reason: printable(`cannot copy it to ${path}: ${error}`), output: '' }];
    if (mode !== undefined) runInstantly(shell, `chmod -- ${singleQuoted(mode)} ${singleQuoted(path)}`);
    return [];
  };
  return withFileWatch(
    () => cluster,
    () => hostFiles.flatMap(copy),
  );
}

/** Starts a script in a shell like the user's. `finish` returns what the script has changed in that shell. */
function startForegroundScript(
  cluster: Cluster,
  script: LabScript,
  terminal: TerminalState | undefined,
  work: WorkBudget,
): { running: TracedScript; finish(): ShellChange } {
  const { user, changes } = loginOf(cluster.state);
  const shell = openScriptShell(cluster, script, user);
  shell.options.add('expand_aliases');
  runInstantly(shell, startupScript(shell.machine as HostMachine, true));
  applyShellChanges(shell, [...(terminal?.shells.slice(0, 1) ?? []), ...changes.slice(terminal?.appliedChanges ?? 0)]);

  const { cwd } = shell;
  const before = snapshotShell(shell);
  const finish = (): ShellChange => {
    // Options such as `set -e` would close the user's shell at the first mistake.
    const kept = Object.entries(diffShellState(shell, before) ?? {}).filter(([key]) => !key.startsWith('option '));
    return { ...(shell.cwd === cwd ? {} : { cwd: shell.cwd }), memory: Object.fromEntries(kept) };
  };
  return { running: new TracedScript(cluster, shell, script, work), finish };
}

function listProblemsOf(
  { trace, status, execution, script }: TracedScript,
  limit: ScriptLimit = 'total',
): SetupProblem[] {
  const reason = 'the script left background jobs running, which were stopped';
  const jobs = execution.outcome || status === undefined ? [] : [{ file: script.name, reason, output: '' }];
  return [...trace.listProblems(status, limitDescriptions[limit]), ...jobs];
}

/** Runs the scripts of the page with this number. `terminal` is the saved state of the user's terminal. */
export function runPageScripts(
  cluster: Cluster,
  { files, logDirectory }: Lab,
  page: LabPage & { number: number },
  terminal?: TerminalState,
): SetupReport {
  const [hidden, shown] = [page.background, page.foreground].map((name) =>
    name === undefined ? undefined : { name, text: getOwn(files, name) ?? '' },
  );
  const work = new WorkBudget(maxScriptWork);
  const background = hidden && new TracedScript(cluster, openScriptShell(cluster, hidden), hidden, work);
  const foreground = shown && startForegroundScript(cluster, shown, terminal, work);
  const writeLogs = (): void => {
    if (!background || logDirectory === undefined) return;
    for (const stream of ['stdout', 'stderr'] as const) {
      const path = `${logDirectory}/background${page.number}_${stream}.log`;
      const { files } = background.shell.machine;
      // The script may have redirected its output to the same file.
      if (!files.stat(path)?.size) writeWithParents(files, path, background.trace[stream]);
    }
  };
  const scripts = [background, foreground?.running].filter((script) => script !== undefined);
  writeLogs();

  const limit = runScripts(
    cluster,
    scripts.map(({ execution }) => execution),
    { ...setupLimits, work },
  );
  writeLogs();
  if (foreground) {
    const login = loginOf(cluster.state);
    cluster.state.login = { ...login, changes: [...login.changes, foreground.finish()] };
  }

  return {
    output: toPlainOutput(foreground?.running.trace.output ?? '').trimEnd(),
    problems: scripts.flatMap((script) => listProblemsOf(script, limit)),
  };
}
