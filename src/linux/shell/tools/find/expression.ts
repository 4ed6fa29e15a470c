// Parses the expression of find: tests and actions combined with and, or and not.
import { getOwn } from '#lib/json.ts';
import type { CommandCall } from '../../machine.ts';
import type { ShellProgram } from '../../tasks.ts';
import { type FindEntry, FindError, testsWithArgument, testsWithoutArgument } from './predicates.ts';

/** The side effects that an expression can trigger during traversal. They may block on a command. */
export interface FindActions {
  print(text: string): ShellProgram<void>;
  execute(
    words: readonly string[],
    entry: FindEntry,
    options: { prompts: boolean; inFileDirectory: boolean },
  ): ShellProgram<boolean>;
  /** For `-exec ... +`: collects the file for a single command that runs at the end. */
  gather(words: readonly string[], entry: FindEntry): ShellProgram<void>;
  remove(entry: FindEntry): boolean;
  show(kind: 'print' | 'print0' | 'ls' | 'printf', format: string, entry: FindEntry, file?: string): ShellProgram<void>;
  /** Skips the contents of the current directory. */
  prune(): void;
  quit(): void;
  readonly isDone: boolean;
}

type FindEvaluator = (entry: FindEntry, actions: FindActions) => ShellProgram<boolean>;

export interface FindExpression {
  run: FindEvaluator;
  deepest: number;
  least: number;
  isDepthFirst: boolean;
}

const settings = new Set(['-maxdepth', '-mindepth', '-regextype']);
const ignored = new Set([
  '-xdev',
  '-mount',
  '-noleaf',
  '-follow',
  '-daystart',
  '-warn',
  '-nowarn',
  '-ignore_readdir_race',
]);

class FindExpressionParser {
  private at = 0;
  private regextype = 'emacs';
  private hasAction = false;
  private before = '';
  readonly found = { deepest: Number.POSITIVE_INFINITY, least: 0, isDepthFirst: false };

  constructor(
    private readonly words: readonly string[],
    private readonly call: CommandCall,
  ) {}

  parseAll(): FindExpression {
    const run = this.words.length === 0 ? this.all : this.list();
    if (this.at < this.words.length) throw new FindError("you have too many ')'");
    const shown: FindEvaluator = function* (entry, actions) {
      const holds = yield* run(entry, actions);
      if (holds && !actions.isDone) yield* actions.show('print', '', entry);
      return holds;
    };
    return { ...this.found, run: this.hasAction ? run : shown };
  }

  // biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
  private readonly all: FindEvaluator = function* () {
    return true;
  };

  private accept(...wanted: string[]): boolean {
    if (!wanted.includes(this.words[this.at] ?? '')) return false;
    this.at += 1;
    return true;
  }

  private list(): FindEvaluator {
    let left = this.either();
    while (this.accept(',')) {
      const first = left;
      const second = this.either();
      left = function* (entry, actions) {
        yield* first(entry, actions);
        return yield* second(entry, actions);
      };
    }
    return left;
  }

  private either(): FindEvaluator {
    let left = this.both();
    while (this.accept('-o', '-or')) {
      const first = left;
      const second = this.both();
      left = function* (entry, actions) {
        return (yield* first(entry, actions)) || (yield* second(entry, actions));
      };
    }
    return left;
  }

  private both(): FindEvaluator {
    let left = this.one();
    for (;;) {
      const joined = this.accept('-a', '-and');
      const next = this.words[this.at];
      if (!joined && (next === undefined || ['-o', '-or', ')', ','].includes(next))) return left;
      const first = left;
      const second = this.one();
      left = function* (entry, actions) {
        return (yield* first(entry, actions)) && (yield* second(entry, actions));
      };
    }
  }

  private one(): FindEvaluator {
    if (this.accept('!', '-not')) {
      const inner = this.one();
      return function* (entry, actions) {
        return !(yield* inner(entry, actions));
      };
    }

    if (this.accept('(')) {
      const inner = this.list();
      if (!this.accept(')'))
        throw new FindError("invalid expression; I was expecting to find a ')' somewhere but did not see one.");
      return inner;
    }

    const word = this.words[this.at];
    if (word && ['-o', '-or', '-a', '-and', ','].includes(word))
      throw new FindError(`invalid expression; you have used a binary operator '${word}' with nothing before it.`);
    if (word === undefined) throw new FindError(`expected an expression after \`${this.before}'`);

    this.at += 1;
    const step = this.test(word) ?? this.action(word);
    this.before = word;
    return step;
  }

  private argument(option: string): string {
    const word = this.words[this.at];
    if (word === undefined) throw new FindError(`missing argument to \`${option}'`);
    this.at += 1;
    return word;
  }

  private test(word: string): FindEvaluator | undefined {
    if (ignored.has(word)) return this.all;
    if (word === '-depth') {
      this.found.isDepthFirst = true;
      return this.all;
    }
    if (settings.has(word)) {
      const value = this.argument(word);
      if (word === '-regextype') this.regextype = value;
      else if (!/^\d+$/.test(value))
        throw new FindError(`Expected a positive decimal integer argument to ${word}, but got ‘${value}’`);
      else this.found[word === '-maxdepth' ? 'deepest' : 'least'] = Number(value);
      return this.all;
    }
    const { call } = this;
    const fits =
      getOwn(testsWithoutArgument, word) ??
      getOwn(testsWithArgument, word)?.(this.argument(word), word, this.regextype, call);
    return fits && nonBlocking((entry) => fits(entry, call));
  }

  private action(word: string): FindEvaluator {
    if (!word.startsWith('-')) {
      // If the word is an existing file, the shell probably expanded an unquoted pattern.
      const isFile = this.call.shell.machine.files.stat(this.call.shell.resolve(word)) !== undefined;
      const hint =
        isFile && ['-name', '-iname', '-path'].includes(this.before)
          ? `\nfind: possible unquoted pattern after predicate \`${this.before}'?`
          : '';
      throw new FindError(`paths must precede expression: \`${word}'${hint}`);
    }
    this.hasAction ||= word !== '-prune' && word !== '-quit';
    if (['-exec', '-execdir', '-ok', '-okdir'].includes(word)) return this.command(word);
    switch (word) {
      case '-print':
      case '-print0':
      case '-ls':
      case '-printf':
        return this.createPrintAction(word.slice(1) as 'ls', word === '-printf' ? this.argument(word) : '');
      case '-fprint':
        return this.createPrintAction('print', '', this.argument(word));
      case '-delete':
        this.found.isDepthFirst = true;
        return nonBlocking((entry, actions) => actions.remove(entry));
      case '-prune':
        return nonBlocking((_, actions) => {
          actions.prune();
          return true;
        });
      case '-quit':
        return nonBlocking((_, actions) => {
          actions.quit();
          return true;
        });
      default:
        throw new FindError(`unknown predicate \`${word}'`);
    }
  }

  private createPrintAction(kind: 'print' | 'print0' | 'ls' | 'printf', format: string, file?: string): FindEvaluator {
    return function* (entry, actions) {
      yield* actions.show(kind, format, entry, file);
      return true;
    };
  }

  private command(option: string): FindEvaluator {
    const begin = this.at;
    while (
      this.at < this.words.length &&
      this.words[this.at] !== ';' &&
      !(this.words[this.at] === '+' && this.words[this.at - 1] === '{}')
    )
      this.at += 1;

    const end = this.words[this.at];
    if (end === undefined || this.at === begin) throw new FindError(`missing argument to \`${option}'`);

    const argv = this.words.slice(begin, this.at);
    this.at += 1;

    const options = { prompts: option.startsWith('-ok'), inFileDirectory: option.endsWith('dir') };
    return function* (entry, actions) {
      if (end === ';') return yield* actions.execute(argv, entry, options);
      yield* actions.gather(argv.slice(0, -1), entry);
      return true;
    };
  }
}

const nonBlocking = (run: (entry: FindEntry, actions: FindActions) => boolean): FindEvaluator =>
  // biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
  function* (entry, actions) {
    return run(entry, actions);
  };

/** Throws FindError. */
export const parseFindExpression = (words: readonly string[], call: CommandCall): FindExpression =>
  new FindExpressionParser(words, call).parseAll();
