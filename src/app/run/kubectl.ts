// Runs one kubectl or helm command from the user's computer: loads the cluster, runs the command, and saves.

import { existsSync } from 'node:fs';
import { resolve, sep } from 'node:path';
import { type KubectlEnvironment, run as runKubectl } from '#clients/kubectl/index.ts';
import { fromOutside } from '#cluster/externalTraffic.ts';
import { takeUnseenNotices } from '#cluster/notices.ts';
import { type ClusterState, selectedReleaseOf } from '#cluster/state.ts';
import { download } from '#kubernetes/addons/published.ts';
import { ErrorOutput } from '#lib/effects.ts';
import { restrictEscapes } from '#lib/formats/terminalOutput.ts';
import type { Program, Wait } from '#lib/sim/index.ts';
import { awakeBetween } from '#lib/sim/index.ts';
import {
  connectThroughLease,
  type LabLease,
  type LabProfile,
  openLab,
  suspendedClustersPath,
} from '../cluster/index.ts';
import { kubeconfigPath } from '../cluster/kubeconfig.ts';
import { createCommandPublisher } from '../cluster/runningCommands.ts';
import { endLocalCommand, formatLocalCommand, recordEnvironment, recordWaits } from '../store/attempts/localCommand.ts';
import { recordStep, trackSandboxRequests } from '../store/attempts/stepRecorder.ts';
import { maxFailureOutput, recordOutcome, recordWaiting } from '../store/lastFailure.ts';
import { currentAccount, labHome, userHomeDirectory } from '../system/home.ts';
import { localTimeZone } from '../system/localTime.ts';
import { createAdvanceReporter, reportInternalErrors } from '../system/report.ts';
import { brokenPipeExitStatus, isStderrTerminal, isStdoutTerminal } from '../system/stdio.ts';
import { explainPowerShellChanges, restoreGitBashPaths } from '../system/windowsShells.ts';
import { driveProgram } from './drive.ts';
import { type BlockingReadWrapper, createLabPathRedirect, createRealFileSystem } from './files.ts';
import { guardForeignKubeconfigs } from './foreignKubeconfig.ts';
import { fetchFromLoopback } from './loopback.ts';
import { BufferedOutput } from './output.ts';
import { connectSelectedTask } from './selectedTask.ts';

const userName = (): string =>
  process.env.USER ?? process.env.USERNAME ?? currentAccount()?.username ?? String(process.getuid?.());

/** Releases the lease while `action` runs, so that other processes can use the cluster. */
function withoutLease<Result>(lease: LabLease, action: () => Result): Result {
  lease.suspend();
  try {
    return action();
  } finally {
    lease.resume();
  }
}

/** The part of a command's environment that has no effects. */
export const describeUserComputer = (state: ClusterState, cwd: string) =>
  ({
    cwd: cwd.replaceAll(sep, '/'),
    home: userHomeDirectory().replaceAll(sep, '/'),
    windows: process.platform === 'win32',
    user: userName(),
    version: selectedReleaseOf(state).kubectlBuild.gitVersion,
    ...(process.argv[1] ? { program: process.argv[1] } : {}),
    fetch: download,
    isSandbox: state.isSandbox,
  }) satisfies Partial<KubectlEnvironment>;

/** Keeps what `cka-lab why` needs to explain the command if it fails. */
function* recordFailure(
  lease: LabLease,
  argv: readonly string[],
  environment: KubectlEnvironment,
  start: () => Program<number>,
): Program<number> {
  const { stderr } = environment;
  let output = '';
  const errors = new ErrorOutput();
  let input: string | undefined;
  environment.stderr = (text) => {
    output = (output + text).slice(-maxFailureOutput);
    errors.add(text);
    stderr(text);
  };
  let hasIgnoredPatch = false;
  environment.notePatch = ({ isIgnored }) => {
    hasIgnoredPatch ||= isIgnored;
  };
  const describe = () => ({
    command: { argv, cwd: process.cwd(), kubeconfig: process.env.KUBECONFIG, input },
    output,
    error: errors.error,
  });
  let endWaiting: (() => void) | undefined;

  const program = start();
  try {
    let step = program.next();
    while (!step.done) {
      if (step.value.for !== 'input' && step.value.for !== 'editor') endWaiting ??= recordWaiting(lease, describe());
      const result = yield step.value;
      if (step.value.for === 'input' && typeof result === 'string') input = result;
      step = program.next(result);
    }
    endWaiting?.();
    recordOutcome(lease, argv.join(' '), step.value || Number(hasIgnoredPatch), describe);
    const note = step.value === 0 ? '' : explainPowerShellChanges(argv, output);
    if (note) stderr(note);
    return step.value;
  } finally {
    program.return(0);
  }
}

function createUserEnvironment(lease: LabLease, isCompletion: boolean): KubectlEnvironment {
  const output = new BufferedOutput(() => withoutLease(lease, () => {}));
  lease.whenSaved = () => output.show();
  const home = userHomeDirectory();
  const cwd = process.cwd();
  const terminal = isStdoutTerminal();
  const restrict = (text: string, isTerminal: () => boolean): string =>
    lease.cluster.state.isUntrusted && isTerminal() ? restrictEscapes(text) : text;
  const redirect = createLabPathRedirect(home, lease.directory, process.env);
  const release: BlockingReadWrapper = (read) => withoutLease(lease, read);
  const environment: KubectlEnvironment = {
    ...describeUserComputer(lease.cluster.state, cwd),
    env: process.env,
    stdout: (text) => output.out(restrict(text, () => terminal)),
    stderr: (text) => output.error(restrict(text, isStderrTerminal)),
    // A pipe may be fed by another kubectl, which needs the lease to produce its output.
    files: createRealFileSystem(cwd, redirect, release),
    isLabKubeconfig: (path) => resolve(redirect(resolve(cwd, path))) === resolve(kubeconfigPath(lease.directory)),
    terminal,
    ...(terminal ? { width: process.stdout.columns } : {}),
    connect(server) {
      const transport = connectThroughLease(lease)(server);
      return transport && fromOutside(lease.cluster, server, trackSandboxRequests(lease, transport));
    },

    fetch: (address) => fetchFromLoopback(address) ?? download(address),
    zone: localTimeZone,
    keepsDiscovery: 'whole',
    servedSince: (from) => awakeBetween(lease.cluster.state.sim, from, lease.cluster.now),
    now: () => lease.cluster.now,
  };
  if (!isCompletion) guardForeignKubeconfigs(environment, lease, redirect, release);
  return environment;
}

let sharedLab: LabLease | undefined;

/** Makes `openUserLab` return a lease whose cluster is already loaded, until the returned function is called. */
export function shareUserLab(lease: LabLease): () => void {
  sharedLab = lease;
  return () => {
    sharedLab = undefined;
  };
}

export const openUserLab = (reconcilesPerWrite?: number): LabLease =>
  sharedLab ??
  openLab(
    labHome(),
    process.env.CKA_LAB_PROFILE as LabProfile | undefined,
    Boolean(process.env.CKA_LAB_STRICT),
    reconcilesPerWrite,
  );

/**
 * Runs a command with these arguments. Returns the exit status, or a promise of it if the command listens on a port.
 */
export function runUserCommand(
  name: string,
  run: (argv: readonly string[], environment: KubectlEnvironment) => Program<number>,
  argv: readonly string[],
): number | Promise<number> {
  // As on a real cluster, a write returns before the controllers react. The next access runs them.
  const lease = openUserLab(0);
  lease.passing = createAdvanceReporter(false);
  if (existsSync(suspendedClustersPath(lease.directory)) && !connectSelectedTask(lease, argv)) return 1;

  lease.resume();
  const isCompletion = argv[0]?.startsWith('__complete') === true;
  const publish = createCommandPublisher(lease);
  const recorder = isCompletion
    ? undefined
    : recordStep(lease, () => ({ kind: 'command', line: formatLocalCommand(name, argv) }));
  const statusOf = (own: number | undefined): number => {
    publish([]);
    const status = brokenPipeExitStatus() ?? own ?? 0;
    if (recorder) endLocalCommand(recorder, [name, ...argv], status);
    return status;
  };
  try {
    const environment = createUserEnvironment(lease, isCompletion);
    if (recorder) recordEnvironment(environment, argv, recorder);
    const start = (): Program<number> => run(argv, environment);
    const own = isCompletion ? start() : recordFailure(lease, [name, ...argv], environment, start);
    const program = recorder ? recordWaits(own, recorder) : own;
    const status = driveProgram(program, lease, () => {
      publish([[name, ...argv].join(' ')]);
      return brokenPipeExitStatus() !== undefined;
    });
    if (typeof status === 'object') return listen(program, status.listens, lease).then(statusOf);
    reportInternalErrors(lease.cluster);
    const notices = isCompletion ? '' : takeUnseenNotices(lease.cluster.state);
    if (notices) environment.stderr(notices);
    lease.suspend();
    return statusOf(status);
  } catch (error) {
    lease.abandon();
    recorder?.end(1);
    throw error;
  }
}

export const kubectl = (argv: readonly string[]): number | Promise<number> =>
  runUserCommand('kubectl', runKubectl, restoreGitBashPaths(argv, argv.indexOf('--')));

async function listen(program: Program<number>, wait: Wait, lease: LabLease): Promise<number> {
  const { driveListening } = await import('./listen.ts');
  try {
    const status = await driveListening(program, wait, lease);
    lease.suspend();
    return status;
  } catch (error) {
    lease.abandon();
    throw error;
  }
}
