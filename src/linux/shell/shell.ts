// A shell's state and its execution of command lines. Parsing is done by unbash, and the semantics follow bash.

import { type ParsedScript, parse } from 'unbash';
import { getOwn } from '#lib/json.ts';
import { fnv32, spendWork, workCosts } from '#lib/sim/index.ts';
import { builtins } from './builtins/index.ts';
import { suspend } from './builtins/jobs.ts';
import { openDevice } from './devices.ts';
import { ShellEvaluator } from './evaluate.ts';
import { allocationError, KilledBySignal, maxShellStringLength, ShellError, ShellExit, Signaled } from './flow.ts';
import { handleScriptAbort, lineAt } from './frames.ts';
import { formatBashError, type ShellCommand, type ShellMachine } from './machine.ts';
import { resolveShellPath } from './patterns.ts';
import type { DriverProgram } from './program.ts';
import { runScriptFromInput } from './scriptInput.ts';
import { specialList, specialParameter } from './specialParameters.ts';
import { defaultShellVariables, initializeShell } from './startup.ts';
import { BrokenPipe, CallbackSink, type InputSource, type OutputSink, TextSource } from './streams.ts';
import { inheritExecutionState } from './subshell.ts';
import { ProcessSubstitutions } from './substitutions.ts';
import { findSyntaxError, findUnterminatedHereDoc } from './syntax.ts';
import { ShellInterrupted, type ShellProgram, ShellSuspended, ShellTask, TaskScheduler, waitFor } from './tasks.ts';
import type {
  CommandCall,
  ErrorFormatter,
  Shell,
  ShellCallFrame,
  ShellFunctionDefinition,
  ShellIo,
  ShellJob,
  ShellOptions,
  SubstitutionFiles,
} from './types.ts';
import { ShellVariables } from './variables.ts';

/** The PID of the first program that a shell starts. */
export const firstShellPid = 4_000;

export class ShellInterpreter implements Shell {
  readonly machine: ShellMachine;
  variables: ShellVariables;
  readonly functions: Map<string, ShellFunctionDefinition>;
  readonly aliases: Map<string, string>;
  readonly options: Set<string>;
  args: readonly string[];
  name: string;
  cwd: string;
  status = 0;
  pipeStatus: readonly number[] = [0];
  jobs: ShellJob[] = [];
  readonly statuses = new Map<string, number>();
  readonly main: Shell;
  /** The shell of the script that is currently running as a child process. */
  private inner: Shell | undefined;
  readonly history: string[];
  readonly traps = new Map<string, string>();
  readonly completions: Map<string, string>;
  readonly tasks: TaskScheduler<CommandCall>;
  readonly interactive: boolean;
  atPrompt: boolean;
  source = '';
  place = 0;
  reached = 0;
  depth = 0;
  calls: readonly ShellCallFrame[];
  command: (() => string) | undefined;
  trapping: string | undefined;
  indirection = 1;
  loops = 0;
  level = 0;
  lastPid: number | undefined;
  umask = 0o022;
  substituted: number | undefined;
  readonly signals: string[] = [];
  isChildInterrupted = false;
  readonly descriptors = new Map<number, InputSource | OutputSink>();
  began: number;
  match: readonly string[] = [];
  readonly found: { path: string | undefined; programs: Map<string, string> };
  readonly errorFormatter: ErrorFormatter;
  readonly pids: { next: number };
  readonly initialEnvironment: Readonly<Record<string, string>>;
  scripts = 0;
  substitutions: SubstitutionFiles = new ProcessSubstitutions();
  substitutionPaths: string[] = [];

  constructor(options: ShellOptions, parent?: Shell, tasks?: TaskScheduler<CommandCall>) {
    this.machine = options.machine;
    this.main = parent?.main ?? this;
    this.began = parent?.began ?? options.machine.now();
    this.initialEnvironment = options.environment;
    this.variables = parent?.variables.copy() ?? ShellVariables.from(options.environment);
    this.functions = new Map(parent?.functions);
    this.aliases = new Map(parent?.aliases);
    this.completions = new Map(parent?.completions);
    this.options = new Set(
      parent?.options ?? [
        'braceexpand',
        'hashall',
        'interactive-comments',
        ...(options.interactive ? ['expand_aliases', 'histexpand', 'history', 'emacs', 'monitor'] : []),
        ...(options.options ?? []),
      ],
    );

    this.args = options.args ?? [];
    this.name = options.name ?? 'bash';
    this.calls = options.file === undefined ? [] : [{ name: 'main', file: options.file, isFunction: false }];
    this.cwd = options.cwd;
    this.interactive = options.interactive ?? false;
    this.atPrompt = this.interactive;
    this.history = options.history ?? parent?.history ?? [];
    this.tasks = parent?.tasks ?? tasks ?? new TaskScheduler(() => this.machine.now());
    this.pids = parent?.pids ?? { next: firstShellPid };
    this.found = parent?.found ?? { path: undefined, programs: new Map() };
    this.errorFormatter = options.errorFormatter ?? parent?.errorFormatter ?? formatBashError;
    if (!parent) initializeShell(this, options.environment);
  }

  subshell(): Shell {
    const child = new ShellInterpreter(
      { machine: this.machine, environment: {}, cwd: this.cwd, name: this.name, args: this.args },
      this,
    );
    inheritExecutionState(child, this);
    child.current = this.current;
    return child;
  }

  formatError(problem: string, operation?: 'open' | 'create'): string {
    return `${this.errorFormatter(this, problem, operation)}\n`;
  }

  get file(): string {
    return this.calls[0]?.file ?? (this.interactive ? 'main' : 'environment');
  }

  get line(): number {
    return lineAt(this.source, this.place);
  }

  get separator(): string {
    return this.variables.find('IFS') ? (this.variables.get('IFS') ?? '') : ' \t\n';
  }

  parameter(name: string): string | undefined {
    return specialParameter(this, name) ?? this.variables.get(name);
  }

  list(name: string): readonly string[] | undefined {
    return specialList(this, name);
  }

  get pid(): number {
    return this.machine.pid ?? firstShellPid - 1;
  }

  nextRandom(): number {
    return fnv32(`${this.machine.hostname} ${this.machine.now()} ${this.pids.next++}`);
  }

  resolve(path: string): string {
    return resolveShellPath(this.cwd, path);
  }

  *capture(script: ParsedScript, source: string): ShellProgram<string> {
    let text = '';
    const child = this.subshell();
    child.indirection += 1;
    if (!this.options.has('inherit_errexit')) child.options.delete('errexit');

    const out = new CallbackSink((more) => {
      if (text.length > maxShellStringLength) throw new BrokenPipe();
      text += more;
    });
    this.status = yield* new ShellEvaluator(child).subshell(
      script,
      { ...child.standard, out },
      script.source ?? source,
    );

    if (text.length > maxShellStringLength) throw allocationError(text.length);
    this.substituted = this.status;
    return text;
  }

  runInSubshell(script: ParsedScript, io: ShellIo): ShellProgram<number> {
    return new ShellEvaluator(this.subshell()).subshell(script, io, script.source ?? this.source);
  }

  builtin(name: string): ShellCommand | undefined {
    return getOwn(builtins, name);
  }

  call(argv: readonly string[], io: ShellIo): ShellProgram<number> {
    return new ShellEvaluator(this).call(argv, io);
  }

  *runScript(
    text: string | undefined,
    options: Pick<ShellOptions, 'environment' | 'name' | 'args' | 'errorFormatter' | 'options' | 'file'>,
    io: ShellIo,
  ): ShellProgram<number> {
    const child = new ShellInterpreter({ machine: this.machine, cwd: this.cwd, ...options }, undefined, this.tasks);
    child.umask = this.umask;
    child.scripts = this.scripts + 1;
    this.inner = child;
    try {
      const status = yield* text === undefined ? runScriptFromInput(child, io) : child.guarded(text, io);
      return yield* new ShellEvaluator(child).exitTrap(status, io);
    } finally {
      this.inner = undefined;
    }
  }

  deliverSignal(signal: string): boolean {
    if (this.inner) return this.inner.deliverSignal(signal);
    if (this.traps.has(signal)) this.signals.push(signal);
    return this.traps.has(signal);
  }

  process(environment: Readonly<Record<string, string>>): Shell {
    const child = this.subshell();
    child.variables = ShellVariables.from(environment);
    // Without PATH in the environment, commands are looked up on the default path.
    if (environment.PATH === undefined) child.variables.set('PATH', defaultShellVariables.PATH);
    child.functions.clear();
    child.aliases.clear();
    return child;
  }

  readFile(path: string): string {
    const text = this.substitutions.read(path) ?? this.machine.files.read(this.resolve(path));
    spendWork(text.length * workCosts.character);
    return text;
  }

  open(path: string, onRead?: (text: string) => void): InputSource {
    if (path === '/dev/stdin' || path === '/dev/fd/0') return this.standard.input;
    const device = openDevice(this, this.resolve(path));
    if (device) return device;

    const text = this.readFile(path);
    onRead?.(text);
    return new TextSource(text, true);
  }

  private current: ShellIo | undefined;
  get standard(): ShellIo {
    return (
      this.current ?? {
        input: new TextSource(),
        out: new CallbackSink(() => {}),
        err: new CallbackSink(() => {}),
        more: new Map(),
      }
    );
  }
  set standard(io: ShellIo) {
    this.current = io;
  }

  startJob(program: ShellProgram<number>, text: string, shell: Shell): ShellJob {
    this.tasks.fork(1);
    const task = new ShellTask(program, text);
    task.background = true;
    const job = {
      number: (this.jobs.at(-1)?.number ?? 0) + 1,
      task: this.tasks.add(task),
      text,
      pid: this.pids.next++,
      shell,
    };
    this.lastPid = job.pid;
    this.jobs.push(job);
    return job;
  }

  *run(text: string, io: ShellIo): DriverProgram<number> {
    const main = new ShellTask(this.guarded(text, io), text);
    this.isChildInterrupted = false;
    while (!main.done) {
      try {
        yield* this.tasks.until(main);
      } catch (error) {
        if (error instanceof ShellSuspended) return suspend(this, main, text, io);
        if (!(error instanceof ShellInterrupted)) throw error;
        this.tasks.interrupt(main);
      }
    }
    this.status = main.status as number;
    return this.status;
  }

  /** Runs a script as the last thing that this shell does, and then its EXIT trap. */
  *runToExit(text: string, io: ShellIo): DriverProgram<number> {
    function* program(shell: Shell): ShellProgram<number> {
      return yield* new ShellEvaluator(shell).exitTrap(yield* shell.guarded(text, io), io);
    }
    return yield* this.tasks.until(new ShellTask(program(this)));
  }

  *rest(): DriverProgram<void> {
    if (this.tasks.background.length > 0) yield* this.tasks.until(new ShellTask(waitFor(this.tasks.background)));
  }

  *within(text: string, io: ShellIo): ShellProgram<number> {
    this.indirection += 1;
    try {
      const status = yield* this.guarded(text, io);
      if (this.ended) throw new ShellExit(status);
      return status;
    } finally {
      this.indirection -= 1;
    }
  }

  *guarded(text: string, io: ShellIo): ShellProgram<number> {
    this.standard = io;
    const script = parse(text);
    const open = findUnterminatedHereDoc(script);
    if (open) {
      const [first, last] = [text.slice(0, open.pos), text.trimEnd()].map((part) => part.split('\n').length);
      io.err.push(
        `${this.name}: line ${last}: warning: here-document at line ${first} delimited by end-of-file (wanted \`${open.delimiter}')\n`,
      );
    }

    const problem = findSyntaxError(text, script);
    if (!problem) return yield* this.script(script, io, text);

    if (problem.before.length > 0) yield* this.script({ ...script, commands: problem.before }, io, text);
    if (this.ended) return this.status;

    this.place = text.split('\n', problem.line - 1).join('\n').length + (problem.line > 1 ? 1 : 0);
    this.source = text;
    io.err.push(this.formatError(problem.problem));
    if (problem.shown !== undefined && !this.interactive) io.err.push(this.formatError(`\`${problem.shown}'`));
    return problem.status;
  }

  *script(script: ParsedScript, io: ShellIo, source: string): ShellProgram<number> {
    const leave = this.tasks.enter(this);
    try {
      return yield* new ShellEvaluator(this).script(script, io, source);
    } catch (error) {
      if (error instanceof Signaled && this.indirection > 1 && this.level === 0) throw error;
      // The parent shell reports the signal that killed a script.
      if (this.scripts > 0 && (error instanceof KilledBySignal || error instanceof BrokenPipe)) throw error;
      const status = handleScriptAbort(this, io.err, error);
      // An interactive shell survives any error and ends only on `exit`.
      if (!this.interactive || (error instanceof ShellExit && !(error instanceof Signaled))) this.ended = true;
      return this.interactive && error instanceof ShellError ? 1 : status;
    } finally {
      leave();
    }
  }

  ended = false;
}
