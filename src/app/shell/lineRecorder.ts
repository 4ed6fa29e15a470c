// Records the command lines of a terminal on the simulated hosts, if its cluster belongs to an attempt.

import { findHostMismatch } from '#cluster/hostRoles.ts';
import type { ClusterState } from '#cluster/state.ts';
import { EffectLog } from '#lib/effects.ts';
import { ignoreErrors } from '#lib/errors.ts';
import { parseLimitNotice } from '#lib/unsimulated/notice.ts';
import { type DriverProgram, type DriverWait, resolveShellPath } from '#linux/shell/index.ts';
import type { StepOrigin } from '#practice/review/record.ts';
import type { UserTerminal } from '#practice/session/index.ts';
import type { SavedShell } from '#practice/terminal/index.ts';
import { classifyHelpRequest, classifyOutcome } from '#practice/terminal/lineOutcome.ts';
import { isReadOnly } from '#practice/walkthrough/readOnly.ts';
import { trackSandbox } from '../store/attempts/changes.ts';
import { recordLocalInput } from '../store/attempts/localCommand.ts';
import { type RecordedLease, recordStep, type StepRecorder } from '../store/attempts/stepRecorder.ts';
import { maxFailureOutput, recordOutcome } from '../store/lastFailure.ts';

/** A line to record. A local one was typed in the user's own shell, such as `ssh node01 ls`. */
export interface RecordedLine {
  line: string;
  isLocal?: boolean;
  /** The shell that has read the line from a pipe. */
  shell?: SavedShell;
  /** The line runs the commands on its standard input, which are recorded as steps of their own. */
  readsScript?: boolean;
  /** The line that runs on the base host for a local one. */
  simulatedLine?: string;
  /** Receives what the line does on a cluster that belongs to no attempt, such as that of a drill. */
  effects?: EffectLog;
  /** Called if the line is recorded, before it runs. */
  onRecord?(recorder: StepRecorder): void;
  /** Called after the line has ended, while the lease is held. */
  onEnd?(effects: EffectLog): void;
}

/** Longer standard input is not saved for `why`. */
const maxInputLength = 256 * 1024;

function originOf({ state, machine, hasBackground }: UserTerminal, recorded: RecordedLine): StepOrigin {
  const { line, isLocal, shell: current = state.shells.at(-1) } = recorded;
  if (isLocal || !current) return { kind: 'command', line };
  const { history: _, typed: __, ...shell } = current;
  const host = recorded.shell?.host ?? machine.hostname;
  return { kind: 'command', line, host, shell, hasBackgroundJobs: hasBackground || undefined };
}

/** Returns the text that a pager or an editor is about to show. */
function textShownBy(wait: DriverWait): string {
  if (wait.for === 'pager' || wait.for === 'editor') return wait.text;
  if (wait.for !== 'editing') return '';
  const { args, cwd, machine } = wait;
  return args.map((arg) => ignoreErrors(() => machine.files.read(resolveShellPath(cwd, arg))) ?? '').join('\n');
}

interface ChangeTracker {
  track<Result>(action: () => Result): Result;
}

const createSandboxTracker = (lease: RecordedLease): ChangeTracker => ({
  track: (action) => trackSandbox(lease.cluster.state, action),
});

/** Runs a program unchanged, with each of its synchronous parts inside `track`. */
function* trackProgram<Result>(
  program: DriverProgram<Result>,
  tracker: ChangeTracker | undefined,
  around: (wait: DriverWait) => (result: unknown) => void = () => () => {},
): DriverProgram<Result> {
  const track = <Value>(action: () => Value): Value => (tracker ? tracker.track(action) : action());
  try {
    let step = track(() => program.next());
    while (!step.done) {
      const onResume = around(step.value);
      let result: unknown;
      try {
        result = yield step.value;
      } catch (error) {
        onResume(undefined);
        step = track(() => program.throw(error));
        continue;
      }
      onResume(result);
      step = track(() => program.next(result));
    }
    return step.value;
  } finally {
    program.return(undefined as Result);
  }
}

const recordBackgroundStep = (lease: RecordedLease, { machine }: UserTerminal): StepRecorder | undefined =>
  recordStep(lease, () => ({ kind: 'background', line: '', host: machine.hostname }));

/** Ends the step with the program, and saves its effects also if the program is stopped. */
function* finishStep<Result>(
  program: DriverProgram<Result>,
  terminal: UserTerminal,
  recorder: StepRecorder | undefined,
): DriverProgram<Result> {
  if (!recorder) return yield* program;
  const { observer, depth } = terminal;
  const previousStatus = terminal.hasExited ? undefined : terminal.status;
  let result: Result | undefined;
  try {
    result = yield* observer.log(recorder.effects, program);
    return result;
  } finally {
    // A shell exits with the status of its previous command, which is no failure of `exit`.
    const isLogout = terminal.depth < depth && result === previousStatus;
    recorder.end(typeof result !== 'number' ? undefined : isLogout ? 0 : result);
  }
}

/** Records the changes that background jobs make while the prompt is idle. */
export function recordBackgroundJobs(lease: RecordedLease, terminal: UserTerminal): DriverProgram<void> {
  const recorder = recordBackgroundStep(lease, terminal);
  return finishStep(trackProgram(terminal.rest(), recorder ?? createSandboxTracker(lease)), terminal, recorder);
}

/** scp on the user's own computer has no simulated line, and no effects. A copy of the cluster cannot run `cka-lab`. */
function classifyLine(
  line: string | undefined,
  status: number,
  effects: EffectLog,
  { state, output }: { state: ClusterState; output: string },
): ReturnType<typeof classifyOutcome> {
  if (line === undefined) return status === 0 ? 'succeeded' : 'failed';
  if (/\bcka-lab\b/.test(line)) return 'ordinary';

  const summary = effects.summarize(status);
  const activity = { effects: summary, lookups: effects.lookups, output };
  if (effects.hasIgnoredPatch || findHostMismatch(state, activity)) return 'failed';

  return effects.hasSuggestedLabCommand ? classifyHelpRequest(status, summary) : classifyOutcome(status, summary);
}

/** `begin` creates the line's program, which passes its output to `show`. The lease is held whenever the program runs. */
export function* recordLine(
  lease: RecordedLease & { readonly clusterId: string },
  terminal: UserTerminal,
  recorded: RecordedLine,
  begin: (show: (text: string) => void) => DriverProgram<number>,
): DriverProgram<number> {
  const isWork = !/^\s*(#.*|cka-lab\b(?! +(?:kubectl|helm|ssh)\b)[\w -]*)?$/.test(recorded.line);
  const recorder = isWork ? recordStep(lease, () => originOf(terminal, recorded)) : undefined;
  if (recorder) recorded.onRecord?.(recorder);

  const mayChange = recorded.readsScript || (isWork && !isReadOnly(recorded.line, { isCertain: true }));
  const background = terminal.hasBackground && !mayChange ? recordBackgroundStep(lease, terminal) : undefined;
  const shell = recorded.shell ?? terminal.state.shells.at(-1);
  let output = '';
  let input = '';
  const program = begin((text) => {
    output = (output + text).slice(-maxFailureOutput);
    recorder?.addOutput(text);
  });
  const tracker = mayChange ? (recorder ?? createSandboxTracker(lease)) : background;
  const tracked = trackProgram(program, tracker, (wait) => {
    if (recorder && lease.cluster.state.attempt?.evidence) recorder.addOutput(textShownBy(wait));
    recorder?.outputShown();
    const from = Date.now();
    return (result) => {
      if (wait.for === 'editing' || wait.for === 'editor') recorder?.recordEditor(from);
      else if (recorded.isLocal && !recorded.readsScript && typeof result === 'string') {
        if (input.length <= maxInputLength) input += result;
        if (recorder) recordLocalInput(recorder, '-', result);
      }
    };
  });
  const effects = recorded.effects ?? recorder?.effects ?? new EffectLog();
  const logged = effects === recorder?.effects ? tracked : terminal.observer.log(effects, tracked);
  const { clusterId } = lease;
  const status = yield* finishStep(logged, terminal, recorder);
  if (lease.clusterId !== clusterId) recorder?.leaveCluster();
  else recorded.onEnd?.(effects);

  const line = recorded.isLocal
    ? recorded.simulatedLine
    : recorded.line.replace(/^\s*cka-lab +(?=(kubectl|helm|ssh) )/, '');

  // A pipeline or a script can succeed although one of its commands is not simulated. In a task, that is rarely what
  // the user wants explained.
  const hasLimit =
    isWork && output.split('\n').some(parseLimitNotice) && (status !== 0 || lease.cluster.state.isSandbox);
  const outcome = hasLimit ? 'failed' : classifyLine(line, status, effects, { state: lease.cluster.state, output });
  const shown = recorded.isLocal ? recorded.line : (line ?? '');
  if (shell && outcome !== 'ordinary')
    recordOutcome(lease, `${line}\n${input}`, outcome === 'failed' ? status || 1 : 0, () => ({
      command: line
        ? { shell: { ...shell, history: [] }, line, shown, input: input.length > maxInputLength ? '' : input }
        : { shown },
      output,
      error: effects.summarize(status).error?.text,
    }));

  return status;
}
