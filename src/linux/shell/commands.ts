// Executes simple commands: expands their words, applies prefix assignments, and resolves the name to an alias,
// function, builtin or program.

import { type Command as CommandNode, parse, type Word } from 'unbash';
import { spendWork, workCosts } from '#lib/sim/index.ts';
import { expandAssignment, expandPrefixAssignments, parseAssignmentWord } from './assign.ts';
import { reportCrash } from './crash.ts';
import { logProgram } from './effects.ts';
import { expandText, expandToString, expandWord } from './expand.ts';
import { ExpansionError, KilledBySignal, ShellReturn, Signaled } from './flow.ts';
import { beforeCommand, handlePendingSignals, reportKilledProgram, runInFrame } from './frames.ts';
import { findProgram } from './lookup.ts';
import { type CommandCall, FileError, type ShellCommand } from './machine.ts';
import { formatShellCommand } from './printer.ts';
import { quoteForTrace } from './quote.ts';
import { withRedirections } from './redirect.ts';
import { isPatternError } from './regexp/index.ts';
import { BrokenPipe, OutOfMemory, sigpipe } from './streams.ts';
import type { ShellProgram } from './tasks.ts';
import { printXtrace } from './tracing.ts';
import type { ExpandedAssignment, Shell, ShellFunctionDefinition, ShellIo } from './types.ts';
import { AssignmentError } from './variables.ts';

/**
 * The `set -x` trace of a command. Array declarations come before it, and export and readonly assignments are repeated
 * after it.
 */
function formatTraceLines(argv: readonly string[], declared: readonly ExpandedAssignment[]): string[] {
  const words = argv.map((arg) => quoteForTrace(declared.find(({ name }) => name === arg)?.word ?? arg));
  const isSet = argv[0] === 'export' || argv[0] === 'readonly';
  return [
    ...declared.filter(({ word }) => word === undefined),
    { shown: words.join(' ') },
    ...declared.filter(({ word }) => word !== undefined && isSet),
  ].map((one) => one.shown);
}

/** Builtins that run commands in the current shell: a signal that terminates them terminates the shell. */
const runsScript = new Set(['eval', 'source', '.', 'exec']);

/** Builtins whose arguments can be assignments. */
const declarationBuiltins = ['declare', 'typeset', 'local', 'export', 'readonly'];

// biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
function* returnStatus(status: number): ShellProgram<number> {
  return status;
}

/** The words of an alias that is a simple command without assignments or redirections; otherwise undefined. */
function wordsOfAlias(alias: string): Word[] | undefined {
  const { commands } = parse(alias);
  const command = commands.length === 1 && !commands[0]?.background ? commands[0]?.command : undefined;
  if (command?.type !== 'Command' || !command.name || command.prefix.length > 0) return undefined;
  return command.suffix.every((part): part is Word => part.type === 'Word')
    ? [command.name, ...command.suffix]
    : undefined;
}

const callOf = (
  shell: Shell,
  name: string,
  args: readonly string[],
  io: ShellIo,
  declared: readonly ExpandedAssignment[],
): CommandCall => ({
  name,
  args,
  shell,
  input: io.input,
  out: io.out,
  err: io.err,
  get env() {
    return shell.variables.environment();
  },
  declared,
});

export class SimpleCommandRunner {
  /** `run` executes a function's body. */
  constructor(
    private readonly shell: Shell,
    private readonly run: (body: ShellFunctionDefinition['body'], io: ShellIo) => ShellProgram<number>,
  ) {}

  *simple(node: CommandNode, io: ShellIo): ShellProgram<number> {
    const { shell } = this;
    shell.standard = io;
    shell.place = node.pos;

    const alias = this.aliasOf(node);
    if (alias !== undefined) return yield* this.aliased(node, alias, io);

    const { source } = shell;
    yield* beforeCommand(shell, io, () => formatShellCommand(node, source));

    const { argv, declared } = yield* this.words(node);
    if (shell.isChildInterrupted) yield* handlePendingSignals(shell, io);
    if (argv.length === 0) {
      // The exit status is that of the last command substitution, if any.
      shell.substituted = undefined;
      yield* expandPrefixAssignments(shell, node.prefix, (change) => printXtrace(shell, io, () => [change.shown]));
      return yield* withRedirections(shell, node.redirects, io, () => returnStatus(shell.substituted ?? 0));
    }

    const changes = yield* expandPrefixAssignments(shell, node.prefix);
    yield* printXtrace(shell, io, () => [
      ...changes.map((change) => change.shown),
      ...formatTraceLines(argv, declared),
    ]);

    const isLasting = argv.length === 1 && argv[0] === 'exec';
    const status = yield* withRedirections(
      shell,
      node.redirects,
      io,
      (inner) => this.call(argv, changes, inner, declared),
      isLasting,
    );
    shell.variables.set('_', argv.at(-1) as string);
    yield* shell.substitutions.feed(shell, io);
    return status;
  }

  /**
   * Expands a command's words. Arguments of `export` and similar builtins can be assignments, even if they result from
   * an expansion.
   */
  private *words(node: CommandNode): ShellProgram<{ argv: string[]; declared: ExpandedAssignment[] }> {
    const { shell } = this;
    const argv: string[] = node.name ? yield* expandWord(shell, node.name) : [];
    const declared: ExpandedAssignment[] = [];
    const declares = argv[0] !== undefined && declarationBuiltins.includes(argv[0]);
    for (const argument of node.args) {
      if (argument.type === 'Assignment') {
        if (declares) declared.push(yield* expandAssignment(shell, argument, true));
        else
          argv.push(
            argument.value.type === 'Word'
              ? (yield* expandText(shell, argument.text.slice(0, argument.value.pos - argument.pos))) +
                  (yield* expandToString(shell, argument.value))
              : argument.text,
          );
        if (declares) argv.push((declared.at(-1) as ExpandedAssignment).name);
        continue;
      }
      for (const word of yield* expandWord(shell, argument)) {
        const change = declares ? parseAssignmentWord(shell, word) : undefined;
        if (change) declared.push(change);
        argv.push(change?.name ?? word);
      }
    }
    return { argv, declared };
  }

  private aliasOf({ name }: CommandNode): string | undefined {
    const { shell } = this;
    if (!name || name.parts || name.text !== name.value || !shell.options.has('expand_aliases')) return undefined;
    return this.expanding.has(name.value) ? undefined : shell.aliases.get(name.value);
  }

  private readonly expanding = new Set<string>();

  /**
   * Expands an alias. Plain words replace the command name; for any other alias, the command is reparsed with the alias
   * text.
   */
  private *aliased(node: CommandNode, alias: string, io: ShellIo): ShellProgram<number> {
    const name = node.name?.value as string;
    this.expanding.add(name);
    try {
      const words = wordsOfAlias(alias);
      if (words) {
        const [first, ...rest] = words;
        return yield* this.simple(
          { ...node, name: first, args: [...rest, ...this.followed(alias, node.args)], redirects: node.redirects },
          io,
        );
      }
      const { source } = this.shell;
      return yield* this.shell.guarded(
        `${source.slice(node.pos, node.name?.pos)}${alias}${source.slice(node.name?.end, node.end)}`,
        io,
      );
    } finally {
      this.expanding.delete(name);
    }
  }

  /** If an alias ends in a space or tab, the next word is also checked for an alias. */
  private followed(alias: string, args: CommandNode['args']): CommandNode['args'] {
    const [next, ...others] = args;
    if (!/[ \t]$/.test(alias) || next?.type !== 'Word' || next.parts || next.text !== next.value) return args;
    const own = this.shell.aliases.get(next.value);
    const words = own === undefined ? undefined : wordsOfAlias(own);
    return words && own !== undefined ? [...words, ...this.followed(own, others)] : args;
  }

  /** Runs a function, builtin or program. Prefix assignments last only for the duration of the command. */
  *call(
    argv: readonly string[],
    changes: readonly ExpandedAssignment[],
    io: ShellIo,
    declared: readonly ExpandedAssignment[] = [],
  ): ShellProgram<number> {
    const { shell } = this;
    const [name = '', ...args] = argv;
    shell.standard = io;
    spendWork(workCosts.command);

    const wait = shell.machine.beforeCommand?.(argv) ?? shell.tasks.observer?.onCommand(shell, argv);
    if (wait) yield wait;

    const restore = shell.variables.remember(changes.map((change) => change.name));
    for (const change of changes) {
      try {
        change.apply();
        shell.variables.mark(change.name, { exported: true });
      } catch (error) {
        // A failed prefix assignment is reported, but the command still runs.
        if (!(error instanceof AssignmentError)) throw error;
        io.err.push(shell.formatError(error.message));
      }
    }

    try {
      if (shell.functions.has(name)) return yield* this.function(name, args, io);
      const builtin = shell.builtin(name);
      if (builtin) return yield* this.program(builtin, callOf(shell, name, args, io, declared), false);
      return yield* logProgram(shell.machine, argv, io, (err) => {
        const command = findProgram(shell, name);
        if (typeof command === 'function')
          return this.program(command, callOf(shell, name, args, { ...io, err }, declared), true);
        err.push(shell.formatError(command.problem));
        if (command.notice) err.push(command.notice);
        return returnStatus(command.status);
      });
    } finally {
      restore();
    }
  }

  *program(command: ShellCommand, call: CommandCall, isProcess: boolean): ShellProgram<number> {
    const { shell } = this;
    const { tasks } = shell;
    if (isProcess) tasks.begin(call);
    const leave = tasks.enter('command');
    try {
      return yield* command(call);
    } catch (error) {
      if (error instanceof Signaled && !runsScript.has(call.name)) return error.status;
      // A write to a closed pipe kills the program with SIGPIPE. For a builtin, the error propagates and ends the shell
      // itself.
      if (error instanceof BrokenPipe && isProcess) return sigpipe;
      if (error instanceof KilledBySignal) return reportKilledProgram(shell, call.err, error);
      if (error instanceof RangeError && /^Invalid|^Map/.test(error.message)) {
        call.err.push(`${call.name}: memory exhausted\n`);
        return 1;
      }
      // Report file, pattern and memory errors that the tool did not handle itself.
      if (error instanceof OutOfMemory || error instanceof FileError || isPatternError(error)) {
        call.err.push(`${call.name}: ${error.message}\n`);
        return 1;
      }
      return reportCrash(call, error);
    } finally {
      leave();
      tasks.programs.delete(call);
    }
  }

  private *function(name: string, args: readonly string[], io: ShellIo): ShellProgram<number> {
    const { shell } = this;
    const definition = shell.functions.get(name);
    if (!definition) return 127;

    const { args: before, source, place, loops } = shell;
    const most = Number(shell.variables.get('FUNCNEST')) || Number.POSITIVE_INFINITY;
    if (shell.depth >= most) throw new ExpansionError(`${name}: maximum function nesting level exceeded (${most})`, 1);

    const frame = { name, file: definition.file, isFunction: true, from: { source, place } };
    shell.args = args;
    shell.source = definition.source;
    shell.variables.enterFunction();
    shell.depth += 1;
    shell.loops = 0;
    try {
      return yield* runInFrame(shell, frame, io, () => this.body(definition, io));
    } finally {
      shell.depth -= 1;
      shell.loops = loops;
      shell.variables.leaveFunction();
      shell.args = before;
      shell.source = source;
    }
  }

  private *body(definition: ShellFunctionDefinition, io: ShellIo): ShellProgram<number> {
    try {
      return yield* this.run(definition.body, io);
    } catch (error) {
      if (error instanceof ShellReturn) return error.status;
      throw error;
    }
  }
}
