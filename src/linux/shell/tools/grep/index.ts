// The `grep` command. Input is streamed, so matches are printed as lines arrive.
import { textAfterLast } from '#lib/strings.ts';
import { type CommandCall, FileError, type ShellCommand } from '../../machine.ts';
import { compileGlob } from '../../patterns.ts';
import { type CompiledRegex, compilePerlRegex, compilePosixRegex, isPatternError } from '../../regexp/index.ts';
import type { ShellProgram } from '../../tasks.ts';
import { printToolError, type ToolOptions } from '../options.ts';
import { defineTool, openFile } from '../tool.ts';
import { GrepFileSearcher, type GrepSearch } from './search.ts';

/** Escapes a fixed string for use as a basic regular expression. */
const escapeFixedString = (text: string): string => text.replace(/[\\^$.*[]/g, '\\$&');

/** Throws PatternError. */
function compilePatterns(call: CommandCall, options: ToolOptions, texts: readonly string[]): CompiledRegex[] {
  const kind =
    options.all.findLast(([name]) => 'EFPG'.includes(name))?.[0] ?? { egrep: 'E', fgrep: 'F' }[call.name] ?? 'G';
  const flags = {
    ignoreCase: options.has('i') && !options.has('no-ignore-case'),
    whole: options.has('x') ? ('line' as const) : options.has('w') ? ('word' as const) : undefined,
  };
  return texts.map((text) => {
    const orphan = kind === 'E' ? /(?:^|(?<!\\)[(|])([*+?])/.exec(text)?.[1] : undefined;
    if (orphan) printToolError({ err: call.err, name: 'grep' }, `warning: ${orphan} at start of expression`);
    return kind === 'P'
      ? compilePerlRegex(text, flags)
      : compilePosixRegex(
          kind === 'F' ? escapeFixedString(text) : text,
          { extended: kind === 'E', rejectsBareClass: true },
          flags,
        );
  });
}

function* walkFiles(call: CommandCall, options: ToolOptions, word: string, depth = 0): Generator<string> {
  const { files } = call.shell.machine;
  const path = call.shell.resolve(word);
  const info = files.stat(path, depth === 0 || options.has('R'));
  if (info?.link !== undefined && depth > 0) return;
  if (!info?.directory) {
    const base = textAfterLast(word, '/');
    const fits = (globs: readonly string[]): boolean => globs.some((glob) => compileGlob(glob).test(base));
    if ((!options.has('include') || fits(options.values('include'))) && !fits(options.values('exclude'))) yield word;
    return;
  }
  for (const name of files.names(path) ?? []) {
    if (
      options.values('exclude-dir').some((glob) => compileGlob(glob.replace(/\/$/, '')).test(name)) &&
      files.stat(`${path}/${name}`)?.directory
    )
      continue;
    yield* walkFiles(call, options, word === '' ? name : `${word.replace(/\/$/, '')}/${name}`, depth + 1);
  }
}

function* searchFile(search: GrepSearch, name: string): ShellProgram<'matched' | 'unmatched' | 'skipped' | 'failed'> {
  const { call, options } = search;
  try {
    return (yield* new GrepFileSearcher(search, name).run(openFile(call, name))) ? 'matched' : 'unmatched';
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    if (error.code === 'EISDIR' && options.value('d') === 'skip') return 'skipped';
    if (!options.has('s')) printToolError(call, `${name}: ${error.message}`);
    return 'failed';
  }
}

function* searchAll(search: GrepSearch, words: readonly string[]): ShellProgram<number> {
  const { call, options } = search;
  const isRecursive = options.has('r') || options.has('R') || options.value('d') === 'recurse';
  let any = false;
  let failed = false;
  for (const word of words) {
    if (word === '-') {
      any = (yield* new GrepFileSearcher(search, options.value('label') ?? '(standard input)').run(call.input)) || any;
      call.input.close();
      continue;
    }
    for (const name of isRecursive ? walkFiles(call, options, word) : [word]) {
      const result = yield* searchFile(search, name);
      any ||= result === 'matched';
      failed ||= result === 'failed';
      if (any && options.has('q') && result !== 'skipped') return 0;
    }
  }
  return failed ? 2 : Number(!any);
}

const optionSpecs = [
  'i|ignore-case|y',
  'no-ignore-case',
  'v|invert-match',
  'c|count',
  'n|line-number',
  'b|byte-offset',
  'l|files-with-matches',
  'L|files-without-match',
  'o|only-matching',
  'q|quiet|silent',
  's|no-messages',
  'w|word-regexp',
  'x|line-regexp',
  'E|extended-regexp',
  'F|fixed-strings',
  'P|perl-regexp',
  'G|basic-regexp',
  'r|recursive',
  'R|dereference-recursive',
  'd|directories=',
  'D|devices=',
  'h|no-filename',
  'H|with-filename',
  'label=',
  'a|text',
  'I',
  'U|binary',
  'binary-files=',
  'z|null-data',
  'Z|null',
  'T|initial-tab',
  'A|after-context=',
  'B|before-context=',
  'C|context|NUMBER=',
  'm|max-count=',
  'e|regexp=',
  'f|file=',
  'include=',
  'exclude=',
  '!exclude-from=',
  'exclude-dir=',
  'group-separator=',
  'no-group-separator',
  'color|colour=?',
  'line-buffered',
  'V|version',
];
const usage = 'Usage: grep [OPTION]... PATTERNS [FILE]...\n';

function createSearch(
  call: CommandCall,
  options: ToolOptions,
  patterns: readonly CompiledRegex[],
  names: readonly string[],
): GrepSearch {
  const isRecursive = options.has('r') || options.has('R');
  const isFile = (name: string): boolean =>
    name !== '' && call.shell.machine.files.stat(call.shell.resolve(name))?.directory === false;
  const several = names.length > 1 || (isRecursive && !names.every(isFile));
  const both = Number(options.value('C') ?? 0);
  const color = options.has('color') ? options.value('color') || 'auto' : 'never';
  return {
    call,
    options,
    patterns,
    isNamed: options.has('H') || (!options.has('h') && several),
    before: Number(options.value('B') ?? both),
    after: Number(options.value('A') ?? both),
    limit: Number(options.value('m') ?? Number.POSITIVE_INFINITY),
    colors: color === 'always' || (color === 'auto' && call.out.terminal),
  };
}

export const grep: ShellCommand = defineTool(
  optionSpecs,
  function* (call, options) {
    if (options.has('V')) {
      call.out.push('grep (GNU grep) 3.8\n');
      return 0;
    }

    const wrong = ['A', 'B', 'C', 'm'].find((name) => {
      const value = options.value(name);
      return value !== undefined && !(name === 'm' ? /^-?\d+$/ : /^\d+$/).test(value);
    });
    if (wrong)
      return printToolError(
        call,
        wrong === 'm' ? 'invalid max count' : `${options.value(wrong)}: invalid context length argument`,
        2,
      );

    const color = options.value('color');
    if (color && !/^(?:always|yes|force|never|no|none|auto|tty|if-tty)$/.test(color)) {
      call.err.push(`${usage}Try 'grep --help' for more information.\n`);
      return 2;
    }

    const [first, ...others] = options.words;
    const explicit = options.has('e') || options.has('f');
    if (!explicit && first === undefined) {
      call.err.push(`${usage}Try 'grep --help' for more information.\n`);
      return 2;
    }

    try {
      const listed = options.values('f').flatMap((name) => call.shell.readFile(name).replace(/\n$/, '').split('\n'));
      const texts = explicit
        ? [...options.values('e').flatMap((text) => text.split('\n')), ...listed]
        : (first as string).split('\n');
      const words = explicit ? options.words : others;
      const names = words.length > 0 ? words : options.has('r') || options.has('R') ? [''] : ['-'];
      return yield* searchAll(createSearch(call, options, compilePatterns(call, options, texts), names), names);
    } catch (error) {
      if (isPatternError(error)) return printToolError({ err: call.err, name: 'grep' }, error.message, 2);
      if (error instanceof FileError) return printToolError(call, `${options.value('f')}: ${error.message}`, 2);
      throw error;
    }
  },
  { usageStatus: 2, usage },
);
