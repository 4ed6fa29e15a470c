// Retry from here: opens an attempt's lab as practice, with the cluster and files as they were before a command.
import type { ClusterState } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import { printable } from '#lib/formats/printable.ts';
import type { RepairedTask, UserProgress } from '../../progress/index.ts';
import type { AttemptStore } from '../../review/record.ts';
import type { TimelineStep } from '../../review/timeline.ts';
import { candidateHome, findAnswerFile } from '../../runner/userFiles.ts';
import type { SavedShell, TerminalState } from '../../terminal/index.ts';
import type { PreparedAttempt } from '../labs/enter.ts';
import { SessionError } from '../sessionStore.ts';
import type { RecordedAttempt } from './grading.ts';

/** Returns the state before a command. Throws if there is no such command, or its state is not available. */
export function loadStateBefore(
  attempt: RecordedAttempt,
  command: number,
  allowsEnd = false,
): { state: ClusterState; files: Record<string, string> } {
  const { id, record, timeline, checkpoints } = attempt;
  const count = timeline.steps.length;
  const checkpoint = checkpoints[command - 1];
  if (!checkpoint || command > count + Number(allowsEnd))
    throw new SessionError(
      count === 0
        ? `Attempt ${id} has no commands.`
        : `Command ${command} not found. Attempt ${id} has ${count === 1 ? 'only command 1' : `commands 1 to ${count}`}.`,
    );

  if (!record.isRestorable)
    throw new SessionError(`Cannot retry attempt ${id}, because another version of cka-lab recorded it.`);
  const state = attempt.loadState(checkpoint);
  if (!state) throw new SessionError(`Cannot retry from command ${command}, because its state was not saved.`);

  // The restored files are written now, so an outdated copy would become the newest.
  const { names, read } = attempt.openDirectory(checkpoint);
  const files = names.flatMap((name) => {
    const answer = attempt.isGraded(name) ? findAnswerFile(attempt.lab, state, read, name) : undefined;
    const text = answer?.isAmbiguous ? answer.text : read(name);
    return text === undefined ? [] : [[name, text]];
  });
  return { state, files: Object.fromEntries(files) };
}

/** Returns the shells that lead from the base host to the one in which a command was typed. */
function shellsLeadingTo(shell: SavedShell, { base }: ClusterState): SavedShell[] {
  const first = { host: base.name, user: 'candidate', cwd: candidateHome };
  return shell.host === first.host && shell.user === first.user ? [shell] : [first, shell];
}

/** The hints of an exam task are for its host, wherever the user was at the end. */
function listRepairShells(state: ClusterState, last: SavedShell | undefined): SavedShell[] {
  const { name: host } = workHostOf(state);
  return shellsLeadingTo(last?.host === host ? last : { host, user: 'candidate', cwd: candidateHome }, state);
}

const isTyped = ({ kind, isContinued }: TimelineStep): boolean => kind === 'command' && !isContinued;

/** Numbers the commands as in the review. A transcript with prompts would look as if their output were lost. */
function formatCommandList(heading: string, steps: readonly TimelineStep[]): string {
  const hostWidth = Math.max(0, ...steps.map(({ host = 'local' }) => host.length));
  const rows = steps.flatMap((step, i) => {
    const { host = 'local', line } = step;
    return isTyped(step) ? [`${String(i + 1).padStart(3)}  ${host.padEnd(hostWidth)}  ${line}`] : [];
  });
  return rows.length === 0 ? '' : [heading, ...rows, ''].map((row) => `${printable(row)}\n`).join('');
}

/** The terminal lists the commands that came before, and each shell has its own as history. */
function restoreTerminal(
  shells: readonly SavedShell[],
  earlier: readonly TimelineStep[],
  heading: string,
): TerminalState {
  const typed = earlier.filter(isTyped);
  const historyOf = ({ host, user }: SavedShell): string[] =>
    typed.filter(({ shell }) => shell?.host === host && shell.user === user).map(({ line }) => line);
  return {
    shells: shells.map((shell) => ({ ...shell, history: historyOf(shell) })),
    screen: formatCommandList(heading, earlier),
  };
}

/** Without `from`, the lab continues after the last command. */
export function prepareRetry(
  attempt: RecordedAttempt,
  from: number | undefined,
  repair: RepairedTask | undefined,
  heading = 'These commands have already run. Their output was not recorded.',
): PreparedAttempt {
  const command = from ?? attempt.timeline.steps.length + 1;
  const { state, files } = loadStateBefore(attempt, command, from === undefined);
  const { setup } = attempt.record;
  const { values, hostnames, host, before } = setup;
  const retryOf = { attempt: attempt.id, command };
  const { steps } = attempt.timeline;

  // A save in an editor has no shell of its own.
  const { shell } = steps.slice(0, command).findLast((step) => step.shell) ?? {};
  // The other tasks of the exam no longer exist.
  if (state.examTask) state.examTask = { ...state.examTask, otherTasks: {} };
  const isOnTaskHost = state.examTask && (from === undefined || !shell || shell.host === state.base.name);
  const shells = isOnTaskHost ? listRepairShells(state, shell) : shell ? shellsLeadingTo(shell, state) : [];

  return {
    template: setup.template,
    state,
    files,
    record: { setup, about: { retryOf } },
    opened: {
      ...(values && { values }),
      terminal: { ...restoreTerminal(shells, steps.slice(0, command - 1), heading) },
      retry: { ...retryOf, ...(hostnames && { hostnames }), ...(host !== undefined && { host }) },
      ...(repair && { repair }),
      before,
    },
  };
}

/** Whether an attempt is the lab's last test, which has lost points, or later work. A solved lab has nothing to win back. */
export function followsLostTest(
  { attempts }: Pick<UserProgress, 'attempts'>,
  records: AttemptStore,
  id: number,
): boolean {
  const { lab, retryOf } = records.readHeader(id);
  if (retryOf)
    return records.ids().includes(retryOf.attempt) && followsLostTest({ attempts }, records, retryOf.attempt);

  const lastStep = records.readEvents(id)?.findLast((event) => 'step' in event);
  const own = attempts.filter((one) => one.lab === lab);
  const index = own.findLastIndex(({ mode }) => mode === 'test');
  const test = own[index];
  return (
    test !== undefined && test.startedAt <= (lastStep?.at ?? 0) && own.slice(index).every(({ points }) => points < 100)
  );
}
