// Runs the loop commands: `while`, `until`, `for` and `select`.
import type { ArithmeticExpression, CompoundCommand, CompoundList, Statement, Word } from 'unbash';
import type { ResumableLoop } from './checkpointTypes.ts';
import { expandWord } from './expand.ts';
import { ShellLoopControl } from './flow.ts';
import { beforeCommand, reportArithmetic } from './frames.ts';
import { createSelectPrompt } from './selectMenu.ts';
import type { ShellProgram } from './tasks.ts';
import { printXtrace } from './tracing.ts';
import type { Shell, ShellIo } from './types.ts';

/** A loop yields to its driver after this many iterations. */
const iterationsPerYield = 32;

/** Evaluates the parts of a loop: its body, its condition and its arithmetic expressions. */
export interface LoopEvaluator {
  statements(list: readonly Statement[], io: ShellIo): ShellProgram<number>;
  condition(list: CompoundList, io: ShellIo): ShellProgram<boolean>;
  arithmetic(text: string, io: ShellIo): ShellProgram<bigint>;
}

export class LoopRunner {
  constructor(
    private readonly shell: Shell,
    private readonly evaluator: LoopEvaluator,
  ) {}

  private *whether(clause: CompoundList, wanted: boolean, io: ShellIo): ShellProgram<boolean> {
    return (yield* this.evaluator.condition(clause, io)) === wanted;
  }

  while(
    node: Extract<CompoundCommand, { type: 'While' }>,
    io: ShellIo,
    loop: ResumableLoop | undefined,
  ): ShellProgram<number> {
    const next = (): ShellProgram<boolean> => {
      if (loop) this.shell.machine.atHead?.(loop);
      return this.whether(node.clause, node.kind === 'while', io);
    };
    return this.loop(next, node.body, io);
  }

  private *loop(
    next: () => ShellProgram<boolean>,
    body: CompoundList,
    io: ShellIo,
    step?: () => ShellProgram<unknown>,
  ): ShellProgram<number> {
    this.shell.loops += 1;
    try {
      return yield* this.rounds(next, body, io, step);
    } finally {
      this.shell.loops -= 1;
    }
  }

  private *rounds(
    next: () => ShellProgram<boolean>,
    body: CompoundList,
    io: ShellIo,
    step?: () => ShellProgram<unknown>,
  ): ShellProgram<number> {
    let status = 0;
    for (let round = 1; yield* next(); round++) {
      // Yield periodically, so that Ctrl-C can interrupt a loop that never waits.
      if (round % iterationsPerYield === 0) yield { for: 'instant', at: this.shell.machine.now() };
      try {
        status = yield* this.evaluator.statements(body.commands, io);
      } catch (error) {
        if (!(error instanceof ShellLoopControl)) throw error;
        if (error.levels > 1 && this.shell.loops > 1) throw new ShellLoopControl(error.how, error.levels - 1);
        status = 0;
        if (error.how === 'break') break;
      }
      if (step) yield* step();
    }
    return status;
  }

  *forWords(node: Extract<CompoundCommand, { type: 'For' }>, io: ShellIo): ShellProgram<number> {
    const { shell } = this;
    const { text: name } = node.name;
    if (!/^[A-Za-z_]\w*$/.test(name)) {
      io.err.push(shell.formatError(`\`${name}': not a valid identifier`));
      return 1;
    }

    const { source } = shell;
    const head = `for ${name}${node.wordlist ? ` in ${node.wordlist.map(({ pos, end }) => source.slice(pos, end)).join(' ')}` : ''}`;
    const words = yield* this.listed(node.wordlist);
    let at = 0;
    function* next(): ShellProgram<boolean> {
      const word = words[at++];
      if (word === undefined) return false;
      yield* beforeCommand(shell, io, () => head);
      yield* printXtrace(shell, io, () => [node.wordlist ? head : `${head} in "$@"`]);
      shell.variables.set(name, word);
      return true;
    }

    return yield* this.loop(next, node.body, io);
  }

  /** The words that `for` and `select` iterate over. Defaults to the positional parameters. */
  private *listed(wordlist: readonly Word[] | undefined): ShellProgram<readonly string[]> {
    const words: string[] = [];
    if (!wordlist) return this.shell.args;
    for (const word of wordlist) for (const one of yield* expandWord(this.shell, word)) words.push(one);
    return words;
  }

  *select(node: Extract<CompoundCommand, { type: 'Select' }>, io: ShellIo): ShellProgram<number> {
    const words = yield* this.listed(node.wordlist);
    if (words.length === 0) return 0;
    return yield* this.loop(createSelectPrompt(this.shell, io, node.name.text, words), node.body, io);
  }

  *forArithmetic(node: Extract<CompoundCommand, { type: 'ArithmeticFor' }>, io: ShellIo): ShellProgram<number> {
    const { source } = this.shell;
    let hasFailed = false;
    const calculate = (text: string): ShellProgram<bigint | undefined> =>
      reportArithmetic(this.shell, '((', this.evaluator.arithmetic(text, io), io.err);
    function* holds(part: ArithmeticExpression | undefined): ShellProgram<boolean> {
      const value = part && !hasFailed ? yield* calculate(source.slice(part.pos, part.end)) : 1n;
      hasFailed ||= value === undefined;
      return !hasFailed && value !== 0n;
    }

    this.shell.place = node.pos;
    yield* holds(node.initialize);

    const status = yield* this.loop(holds.bind(undefined, node.test), node.body, io, () => holds(node.update));
    return hasFailed ? 1 : status;
  }
}
