// Follows a lab's script as it runs: its output, its current line, and the commands that failed.
import { toPlainOutput } from '#lib/formats/terminalOutput.ts';
import type { ShellPosition } from '#linux/shell/index.ts';
import type { LabScript, SetupProblem } from '../../labs/index.ts';

/** Only the end of a script's output is kept, in characters. */
const maxOutput = 20_000;
const maxFailures = 5;
const maxErrorLines = 5;
const maxErrorLineLength = 400;

const append = (text: string, more: string): string => (text + more.slice(-maxOutput)).slice(-maxOutput);

/** Returns the last lines of error output, without the trace of `set -x`. */
const lastErrorLines = (output: string): string =>
  toPlainOutput(output)
    .split('\n')
    .filter((line) => line.trim() !== '' && !/^\++ /.test(line))
    .slice(-maxErrorLines)
    .map((line) => line.slice(0, maxErrorLineLength))
    .join('\n');

interface CommandFailure {
  place: number;
  status: number;
  stderr: string;
}

export class ScriptTrace {
  stdout = '';
  stderr = '';
  /** Both streams, in the order in which they were written. */
  output = '';
  /** The offset in the script of its latest command. */
  private place = 0;
  /** The line that is running, in the script or in a script that it started, and what that line wrote to stderr. */
  private current = { source: '', start: 0, stderr: '' };
  /** The failures that printed an error, by offset in the script. */
  private readonly failures = new Map<number, CommandFailure>();
  /** The latest failure, if no command has started since. */
  private latest: CommandFailure | undefined;

  constructor(private readonly script: LabScript) {}

  write(stream: 'stdout' | 'stderr', text: string): void {
    this[stream] = append(this[stream], text);
    this.output = append(this.output, text);
    if (stream === 'stderr') this.current.stderr = append(this.current.stderr, text);
  }

  recordCommand({ source, place, indirection, calls }: ShellPosition): void {
    const isOwn = source === this.script.text;
    if (indirection === 1) this.latest = undefined;
    if (isOwn && indirection === 1) this.place = place;
    if (!isOwn && (indirection > 1 || calls.length === 0)) return;
    const start = source.lastIndexOf('\n', place);
    if (source !== this.current.source || start !== this.current.start) this.current = { source, start, stderr: '' };
  }

  recordFailure({ source, indirection, calls }: ShellPosition, place: number, status: number): void {
    // The shells of ssh and sudo pass their status on, and the script may test it.
    if (indirection > 1 || calls.length === 0) return;
    // A loop or function that ends with a failed command fails too, but the command is the cause.
    if (this.latest) return;
    if (source === this.script.text) this.place = place;
    this.latest = { place: this.place, status, stderr: lastErrorLines(this.current.stderr) };
    this.current.stderr = '';
    // Scripts ignore failures on purpose, but then they usually discard the error message too.
    if (this.latest.stderr !== '' && this.failures.size < maxFailures && !this.failures.has(this.place))
      this.failures.set(this.place, this.latest);
  }

  private lineAt(place: number): number {
    return this.script.text.slice(0, place).split('\n').length;
  }

  /** `status` is undefined if the script was stopped at `limit`. */
  listProblems(status: number | undefined, limit: string): SetupProblem[] {
    const file = this.script.name;
    const ending = status === 0 ? undefined : this.describeEnding(status, limit);
    const earlier = [...this.failures.values()].map(({ place, status, stderr }) => ({
      file,
      line: this.lineAt(place),
      reason: `a command failed with status ${status}, and the script continued`,
      output: stderr,
    }));
    if (!ending) return earlier;
    // In a pipeline, the error comes from a command that failed before the whole line did.
    const output = ending.output || (earlier.find(({ line }) => line === ending.line)?.output ?? '');
    return [...earlier.filter(({ line }) => line !== ending.line), { ...ending, output }];
  }

  private describeEnding(status: number | undefined, limit: string): SetupProblem {
    const file = this.script.name;
    const line = this.lineAt(this.place);
    if (status === undefined)
      return { file, line, reason: `the script was stopped at ${limit}`, output: lastErrorLines(this.output) };

    const reason = `the script failed with status ${status}`;
    // The shell's own fatal errors, such as a syntax error or an unbound variable, name their line.
    const last = lastErrorLines(this.current.stderr);
    const fatal = last.split('\n').findLast((text) => text.startsWith(`${file}: line `));
    if (fatal !== undefined)
      return { file, line: Number.parseInt(fatal.slice(`${file}: line `.length), 10) || line, reason, output: last };

    return { file, line, reason, output: this.latest?.stderr ?? lastErrorLines(this.output) };
  }
}
