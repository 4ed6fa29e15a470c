// Decides whether a command line is a failure that `why` should explain.
import { type CommandEffects, isPermissionError, type ProgramRun } from '#lib/effects.ts';
import { textAfterLast } from '#lib/strings.ts';

/** These programs only look around, or answer with their exit status. Without an error, that is no failure. */
const ordinaryCommand =
  /^([ef]?grep|ls|cat|head|tail|less|more|find|stat|file|wc|diff|cmp|test|\[|true|false|which|pgrep|pidof|ps|id|whoami|hostname|date|sleep|clear|man|vim?|view|nano|systemctl( -\S+)* (status|is-\w+))( |$)/;

const nameOf = ({ argv: [path = ''] }: ProgramRun): string => textAfterLast(path, '/');

const isOrdinary = (run: ProgramRun): boolean => ordinaryCommand.test([nameOf(run), ...run.argv.slice(1)].join(' '));

/** These pass on the status of another program. ssh exits with 255 for an error of its own. */
const isWrapper = (run: ProgramRun): boolean => /^(ssh|sudo|sh|bash)$/.test(nameOf(run)) && run.status !== 255;

/** The shell's statuses for a program that it cannot find or execute. */
const launchFailures = [126, 127];
/** The exit status after Ctrl-C, which also ends a connection that hangs. */
export const interruptedStatus = 130;

/** An `ordinary` line neither replaces the last failure nor makes it outdated. */
export function classifyOutcome(
  status: number,
  { programs, error }: Pick<CommandEffects, 'programs' | 'error'>,
): 'failed' | 'succeeded' | 'ordinary' {
  if (isPermissionError(error?.text) || launchFailures.includes(status)) return 'failed';
  // The shell's own errors have no program, but neither has the "logout" of a shell that exits with its last status.
  const hasOwnError = error?.program ? isOrdinary(error.program) : /^-?bash: /.test(error?.text ?? '');
  if (status !== 0 && hasOwnError) return 'failed';
  const notable = programs.filter((run) => !isOrdinary(run) && !isWrapper(run));
  // Ctrl-C ends a program before it is logged.
  if (status !== 0 && (status === interruptedStatus || notable.some((run) => run.status !== 0))) return 'failed';
  return notable.length > 0 || programs.some((run) => nameOf(run) === 'sudo' && run.status === 0)
    ? 'succeeded'
    : 'ordinary';
}

/** A mistyped request for help must not replace the failure that it is about, so only the line's other programs count. */
export function classifyHelpRequest(status: number, effects: CommandEffects): ReturnType<typeof classifyOutcome> {
  const programs = effects.programs.filter((run) => !launchFailures.includes(run.status));
  const error = effects.error?.program && effects.error;
  return classifyOutcome(launchFailures.includes(status) ? 1 : status, { error, programs });
}

/** An HTTP error has the exit status 0, and so has a removed subcommand, for which the parent prints its help. */
export const mayFailSilently = (line: string): boolean =>
  /\b(curl|wget|etcdctl\b[^;|&]*snapshot\W+(restore|status)|(kubeadm|kubectl)\W+alpha|helm\W+search)\b/.test(line);
