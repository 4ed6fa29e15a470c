// Rebuilds the state in which a tutorial step starts, by typing the solutions of the earlier steps in simulated time.
// Nothing is saved for this, so it works whatever the user has done to the tutorial's objects and files.

import type { Cluster } from '#cluster/index.ts';
import { stripStyles } from '#lib/formats/printable.ts';
import { readFile, writeFile } from '#linux/host/index.ts';
import { applyEdit, commandsOf, type Tutorial, type TutorialStep } from '../../labs/index.ts';
import { openLabPage, runIgnoringFailures } from '../../runner/pages.ts';
import { candidateHome } from '../../runner/userFiles.ts';
import { createLabWorld } from '../../runner/world.ts';
import type { TerminalState, UserTerminal } from '../../terminal/index.ts';
import { EndlessWait } from '../../terminal/scripts/driver.ts';
import { createFileEditor } from '../../terminal/scripts/unattended.ts';
import { createTerminal, runInSimulatedTime } from '../../terminal/scripts/userScript.ts';
import { readUserFile, StepTracker, type TypedCommand } from './stepTracker.ts';

/** The time for the user to read the step or the output, and for the cluster to act on a command. */
export const readingTimeMs = 10_000;
/** The limit for a command, and for the deletion of the tutorial's objects. */
const timeoutMs = 5 * 60_000;

/** Runs a command line of a step as the user would. */
export function typeCommand(cluster: Cluster, terminal: UserTerminal, step: TutorialStep, line: string): TypedCommand {
  let output = '';
  let status = 1;
  const write = (more: string): void => {
    output += more;
  };
  const { edit } = step;
  const editFile = createFileEditor(edit ? (text) => applyEdit(text, edit) : undefined);
  const program = terminal.run(line, write);
  try {
    status = runInSimulatedTime(program, cluster, { editFile }, { total: timeoutMs });
    // In the app, a background job starts while the user types the next command.
    if (terminal.hasBackground)
      runInSimulatedTime(terminal.script('sleep 1', { out: write, err: write }), cluster, {}, { total: timeoutMs });
  } catch (error) {
    if (!(error instanceof EndlessWait)) throw error;
    output += `The command ${error.message}.\n`;
  }
  return { line, output: stripStyles(output), status };
}

/** Opens a step and types its commands. Returns false if they did not complete it. */
function replayStep(cluster: Cluster, terminal: UserTerminal, tutorial: Tutorial, step: TutorialStep): boolean {
  const tracker = new StepTracker(tutorial, step);
  const wait = (milliseconds: number): boolean => {
    cluster.advance(cluster.now + milliseconds);
    return tracker.check(cluster);
  };
  openLabPage(cluster, tutorial, tutorial.steps.indexOf(step) + 1, { readUserFile });
  let isDone = wait(readingTimeMs);
  for (const line of commandsOf(step.replay ?? step.solution)) {
    tracker.record(typeCommand(cluster, terminal, step, line));
    isDone = wait(readingTimeMs) || isDone;
  }
  if (!isDone && step.skip && tracker.unmet?.isPending) isDone = wait(step.skip * 1000);
  return isDone || step.replay !== undefined;
}

export interface Replay {
  /** The shells as the last command left them. */
  terminal: TerminalState;
  /** False if a step could not be completed, because of other changes to the cluster. */
  isComplete: boolean;
}

/** Completes the steps before `page` on a cluster that has none of the tutorial's changes. Does not open `page`. */
export function replayTutorial(cluster: Cluster, tutorial: Tutorial, page: number): Replay {
  const terminal = createTerminal(cluster);
  const earlier = tutorial.steps.slice(0, page - 1);
  const results = earlier
    .filter(({ replayUntil }) => !earlier.some(({ id }) => id === replayUntil))
    .map((step) => replayStep(cluster, terminal, tutorial, step));
  // The components view would attribute the replay to the user.
  cluster.server.state.writes = [];
  return { terminal: terminal.state, isComplete: results.every(Boolean) };
}

/** Deletes the tutorial's objects and undoes its changes to the nodes. */
function resetSandbox(cluster: Cluster, { reset = [], cleanup = [], files }: Tutorial): void {
  const world = createLabWorld(cluster);
  runIgnoringFailures([...reset, ...cleanup], world, files);
  const isDeleting = (): boolean =>
    (['namespaces', 'pods', 'persistentvolumeclaims', 'persistentvolumes'] as const).some((resource) =>
      world.client.list(resource).some(({ metadata }) => metadata.deletionTimestamp),
    );
  const limit = cluster.now + timeoutMs;
  do cluster.advance(cluster.now + readingTimeMs);
  while (cluster.transport && isDeleting() && cluster.now < limit);
}

/** Like `replayTutorial`, for the sandbox. Advances its clock by a few minutes. */
export function replayInSandbox(cluster: Cluster, tutorial: Tutorial, page: number): Replay {
  const { base, hosts } = cluster.state;
  const path = `${candidateHome}/.kube/config`;
  const own = base.files[path];
  const admin = hosts.map((host) => readFile(host, '/etc/kubernetes/admin.conf')).find(Boolean);
  resetSandbox(cluster, tutorial);

  // In the user's current context, the commands could reach another namespace and change the objects there.
  if (admin) writeFile(base, path, admin, { owner: 'candidate', mode: 0o600 });
  const replay = replayTutorial(cluster, tutorial, page);
  if (own) base.files[path] = own;
  return replay;
}

/** Moves the user's terminal to the hosts and directories of a replay. It keeps its history, aliases and variables. */
export function followReplay(saved: TerminalState | undefined, { terminal }: Replay): TerminalState {
  const shells = terminal.shells.map(({ history: _history, typed: _typed, ...shell }, i) => {
    const own = saved?.shells[i];
    const { host, user, cwd, boot } = shell;
    return own?.host === host && own.user === user ? { ...own, cwd, ...(boot && { boot }) } : shell;
  });
  const { screen: _screen, ...kept } = saved ?? terminal;
  return { ...kept, shells };
}
