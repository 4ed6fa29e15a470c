// Evaluates a script's syntax tree: lists, pipelines, compound commands and simple commands.
import type { CompoundCommand, CompoundList, ParsedScript, Pipeline, PipelineNode, Statement } from 'unbash';
import { SimpleCommandRunner } from './commands.ts';
import { expandArithmetic, expandToPattern, expandToString } from './expand.ts';
import { DeferredControlFlow, KilledBySignal, ShellExit, ShellLoopControl, ShellReturn } from './flow.ts';
import {
  abandonLine,
  beforeCommand,
  handlePendingSignals,
  handleScriptAbort,
  hasSignals,
  reportArithmetic,
  runTrap,
} from './frames.ts';
import { getResumableLoop, resumeFromCheckpoint } from './loopCheckpoints.ts';
import { type LoopEvaluator, LoopRunner } from './loops.ts';
import { compileGlob } from './patterns.ts';
import { runPipelineStages } from './pipeline.ts';
import { formatShellCommand } from './printer.ts';
import { withRedirections } from './redirect.ts';
import { isPatternError } from './regexp/index.ts';
import { BrokenPipe, type InputSource, type OutputSink, TextSource } from './streams.ts';
import type { ShellProgram } from './tasks.ts';
import { evaluateTestExpression } from './test.ts';
import { formatTimeReport } from './times.ts';
import { printXtrace } from './tracing.ts';
import type { Shell, ShellIo } from './types.ts';

const isNegated = (node: Statement['command']): boolean =>
  node.type === 'Pipeline' && node.prefixes.some(({ type }) => type === 'Negation');

export class ShellEvaluator implements LoopEvaluator {
  private readonly commands: SimpleCommandRunner;
  private readonly loops: LoopRunner;
  /** The script being run, if it is the machine's first script. Only that script can be resumed from a checkpoint. */
  private first: ParsedScript | undefined;

  constructor(
    private readonly shell: Shell,
    /** The number of enclosing conditions. Failures inside a condition do not trigger `set -e`. */
    private checked = 0,
  ) {
    this.commands = new SimpleCommandRunner(shell, (body, io) =>
      body.type === 'Redirected' ? this.command(body, io) : this.compound(body, io),
    );
    this.loops = new LoopRunner(shell, this);
  }

  *script(script: ParsedScript, io: ShellIo, source: string): ShellProgram<number> {
    const { shell } = this;
    const before = shell.source;
    shell.source = source;
    this.first = shell.scripts === 1 && shell.level === 0 && shell.machine.atHead ? script : undefined;
    const head = this.first && shell.machine.takeCheckpoint?.();
    try {
      return yield* this.lines(head ? resumeFromCheckpoint(shell, script, head) : script.commands, io, source);
    } finally {
      shell.source = before;
    }
  }

  /** Runs a function, a builtin or a program. */
  call(argv: readonly string[], io: ShellIo): ShellProgram<number> {
    return this.commands.call(argv, [], io);
  }

  /** Runs commands as a subshell: `exit` ends only the subshell, and its EXIT trap runs. */
  *subshell(script: Pick<ParsedScript, 'commands'>, io: ShellIo, source: string): ShellProgram<number> {
    const { shell } = this;
    shell.source = source;
    shell.standard = io;
    let status: number;
    const leave = shell.tasks.enter(shell);
    try {
      status = yield* this.statements(script.commands, io);
    } catch (error) {
      status =
        error instanceof ShellLoopControl || error instanceof ShellReturn ? 0 : handleScriptAbort(shell, io.err, error);
      if (error instanceof BrokenPipe || error instanceof KilledBySignal) return status;
    } finally {
      leave();
    }
    return yield* this.exitTrap(status, io);
  }

  /** Runs the EXIT trap and returns the final exit status. */
  *exitTrap(status: number, io: ShellIo): ShellProgram<number> {
    const { shell } = this;
    if (!shell.traps.has('EXIT')) return status;
    Object.assign(shell, { status, ended: false, isChildInterrupted: false });
    try {
      yield* runTrap(shell, 'EXIT', io);
    } catch (error) {
      if (error instanceof ShellExit) return error.status;
      throw error;
    } finally {
      shell.traps.delete('EXIT');
    }
    return status;
  }

  /** Runs the outermost statements of the text `whole`. With `set -v`, its lines are printed as they are read. */
  private *lines(list: readonly Statement[], io: ShellIo, whole: string): ShellProgram<number> {
    const { shell } = this;
    let status = 0;
    // A command from standard input is preceded by padding (scriptInput.ts).
    let read = shell.options.has('s') ? Math.max(0, whole.search(/[^\n]/)) : 0;
    let isAbandoned = false;
    for (const statement of list) {
      if (shell.options.has('noexec') && !shell.interactive) return status;
      if (shell.depth === 0 && shell.indirection === 1) shell.reached = statement.pos;
      const begin = read;
      isAbandoned &&= statement.pos < read;
      read = Math.max(read, whole.indexOf('\n', statement.end) + 1 || whole.length);
      if (shell.options.has('verbose') && shell.indirection === 1 && read > begin)
        io.err.push(whole.slice(begin, read));
      try {
        if (!isAbandoned) status = yield* this.statements([statement], io);
      } catch (error) {
        shell.status = status = abandonLine(shell, io.err, error);
        isAbandoned = true;
      }
    }
    return status;
  }

  *statements(list: readonly Statement[], io: ShellIo): ShellProgram<number> {
    let status = 0;
    for (const statement of list) {
      if (this.shell.options.has('noexec') && !this.shell.interactive) return status;
      if (statement.background) {
        this.background(statement, io);
        status = 0;
      } else status = yield* this.node(statement.command, io);
      this.shell.status = status;
      if (hasSignals(this.shell)) yield* handlePendingSignals(this.shell, io);
      if (statement.command.type !== 'AndOr' && !isNegated(statement.command))
        yield* this.failed(statement.pos, status, io);
    }
    return status;
  }

  /** Handles a failure outside any condition: runs the ERR trap and applies `set -e`. */
  private *failed(place: number, status: number, io: ShellIo): ShellProgram<void> {
    const { shell } = this;
    if (status === 0 || this.checked > 0) return;
    shell.tasks.observer?.onFailure(shell, place, status);
    yield* runTrap(shell, 'ERR', io);
    if (shell.options.has('errexit')) throw new ShellExit(status);
  }

  *condition(list: CompoundList, io: ShellIo): ShellProgram<boolean> {
    this.checked += 1;
    try {
      return (yield* this.statements(list.commands, io)) === 0;
    } finally {
      this.checked -= 1;
    }
  }

  private background(statement: Statement, io: ShellIo): void {
    const { shell } = this;
    const child = shell.subshell();
    child.atPrompt &&= ['Command', 'Pipeline'].includes(statement.command.type);
    const text = shell.source.slice(statement.pos, statement.end).replace(/\s*&\s*$/, '');
    const job = shell.startJob(
      new ShellEvaluator(child).subshell(
        { commands: [{ ...statement, background: undefined }] },
        { ...io, input: new TextSource() },
        shell.source,
      ),
      text,
      child,
    );
    if (shell.interactive) io.err.push(`[${job.number}] ${job.pid}\n`);
  }

  private *node(node: Statement['command'], io: ShellIo): ShellProgram<number> {
    if (node.type === 'AndOr') return yield* this.andOr(node.commands, node.operators, io);
    if (node.type === 'Pipeline') return yield* this.pipeline(node, io);
    const status = yield* this.command(node, io);
    this.shell.pipeStatus = [status];
    return status;
  }

  private *andOr(commands: readonly PipelineNode[], operators: readonly string[], io: ShellIo): ShellProgram<number> {
    let status = 0;
    for (const [i, command] of commands.entries()) {
      if (i > 0 && (status === 0) !== (operators[i - 1] === '&&')) continue;
      const last = i === commands.length - 1;
      if (!last) this.checked += 1;
      try {
        status = yield* this.node(command, io);
      } finally {
        if (!last) this.checked -= 1;
      }
      this.shell.status = status;
      if (hasSignals(this.shell)) yield* handlePendingSignals(this.shell, io);
      if (last && !isNegated(command)) yield* this.failed(command.pos, status, io);
    }
    return status;
  }

  private *pipeline({ commands, operators, prefixes }: Pipeline, io: ShellIo): ShellProgram<number> {
    const { shell } = this;
    const began = shell.machine.now();
    const statuses =
      commands.length === 1 && commands[0]
        ? [yield* this.command(commands[0], io)]
        : yield* this.stages(commands, operators, io);
    shell.pipeStatus = statuses;
    const status = (shell.options.has('pipefail') ? statuses.findLast((one) => one !== 0) : statuses.at(-1)) ?? 0;
    for (const { type, pos } of prefixes)
      if (type === 'Time') io.err.push(formatTimeReport(shell, pos, (shell.machine.now() - began) / 1000));
    return prefixes.filter((prefix) => prefix.type === 'Negation').length % 2 === 1 ? Number(status === 0) : status;
  }

  private *stages(
    commands: readonly PipelineNode[],
    operators: readonly string[],
    io: ShellIo,
  ): ShellProgram<number[]> {
    const { shell } = this;
    const last = new DeferredControlFlow();
    const stage =
      (command: PipelineNode, i: number) =>
      (input: InputSource, out: OutputSink): ShellProgram<number> => {
        const inner: ShellIo = { ...io, input, out, err: operators[i] === '|&' ? out : io.err };
        if (i === commands.length - 1 && shell.options.has('lastpipe') && !shell.options.has('monitor'))
          return last.run(this.command(command, inner));
        return new ShellEvaluator(shell.subshell(), this.checked).stage(command, inner);
      };
    const statuses = yield* runPipelineStages(shell.tasks, commands.map(stage), io);
    last.rethrow();
    return statuses;
  }

  /** Runs one pipeline stage or parenthesized command as a subshell. */
  private *stage(command: PipelineNode, io: ShellIo): ShellProgram<number> {
    const statement = {
      type: 'Statement',
      pos: command.pos,
      end: command.end,
      command,
      background: undefined,
    } as Statement;
    return yield* this.subshell({ commands: [statement] }, io, this.shell.source);
  }

  private command(node: PipelineNode, io: ShellIo): ShellProgram<number> {
    return this.shell.substitutions.runAndRelease(this.shell, this.runStages(node, io));
  }

  private *runStages(node: PipelineNode, io: ShellIo): ShellProgram<number> {
    switch (node.type) {
      case 'Command':
        return yield* this.commands.simple(node, io);
      case 'Pipeline':
        return yield* this.pipeline(node, io);
      case 'Function':
        this.shell.functions.set(node.name.text, { body: node.body, source: this.shell.source, file: this.shell.file });
        return 0;
      case 'Coproc':
        return 0;
      case 'Redirected':
        return yield* withRedirections(this.shell, node.redirects, io, (inner) => this.compound(node.command, inner));
      default:
        return yield* this.compound(node, io);
    }
  }

  private *compound(node: CompoundCommand | CompoundList, io: ShellIo): ShellProgram<number> {
    switch (node.type) {
      case 'CompoundList':
        return yield* this.statements(node.commands, io);
      case 'BraceGroup':
        return yield* this.statements(node.body.commands, io);
      case 'Subshell':
        return yield* new ShellEvaluator(this.shell.subshell(), this.checked).subshell(
          node.body,
          { ...io },
          this.shell.source,
        );
      case 'If':
        for (const branch of [node, ...node.elif])
          if (yield* this.condition(branch.clause, io)) return yield* this.statements(branch.then.commands, io);
        return node.else ? yield* this.statements(node.else.commands, io) : 0;
      case 'While':
        return yield* this.loops.while(node, io, getResumableLoop(this.shell, this.first, node));
      case 'For':
        return yield* this.loops.forWords(node, io);
      case 'Select':
        return yield* this.loops.select(node, io);
      case 'ArithmeticFor':
        return yield* this.loops.forArithmetic(node, io);
      case 'Case':
        return yield* this.case(node, io);
      case 'ArithmeticCommand':
        return yield* this.calculation(node, io);
      case 'TestCommand':
        return yield* this.test(node, io);
    }
  }

  private begins(node: CompoundCommand, io: ShellIo): ShellProgram<void> {
    const { shell } = this;
    const { source } = shell;
    shell.place = node.pos;
    return beforeCommand(shell, io, () => formatShellCommand(node, source));
  }

  /** Runs `((...))`. An arithmetic error fails the command but does not abort the script. */
  private *calculation(
    node: Extract<CompoundCommand, { type: 'ArithmeticCommand' }>,
    io: ShellIo,
  ): ShellProgram<number> {
    yield* this.begins(node, io);
    return Number(!(yield* reportArithmetic(this.shell, '((', this.arithmetic(node.body, io), io.err)));
  }

  *arithmetic(text: string, io: ShellIo): ShellProgram<bigint> {
    yield* printXtrace(this.shell, io, () => [`(( ${text.trim()} ))`]);
    return yield* expandArithmetic(this.shell, text);
  }

  private *test(node: Extract<CompoundCommand, { type: 'TestCommand' }>, io: ShellIo): ShellProgram<number> {
    yield* this.begins(node, io);
    this.shell.standard = io;
    try {
      return Number(!(yield* evaluateTestExpression(this.shell, node.expression)));
    } catch (error) {
      // An invalid regular expression fails the test with status 2 but does not abort the script.
      if (!isPatternError(error)) throw error;
      return 2;
    }
  }

  private *case(node: Extract<CompoundCommand, { type: 'Case' }>, io: ShellIo): ShellProgram<number> {
    const head = `case ${node.word.text} in`;
    yield* beforeCommand(this.shell, io, () => `${head} `);
    yield* printXtrace(this.shell, io, () => [head]);

    const word = yield* expandToString(this.shell, node.word);
    let status = 0;
    let falls = false;
    for (const { pattern, body, terminator } of node.items) {
      let fits = falls;
      for (const one of pattern)
        fits ||= compileGlob(yield* expandToPattern(this.shell, one), this.shell.options.has('nocasematch')).test(word);
      if (!fits) continue;
      status = yield* this.statements(body.commands, io);
      if (terminator !== ';&' && terminator !== ';;&') return status;
      falls = terminator === ';&';
    }

    return status;
  }
}
