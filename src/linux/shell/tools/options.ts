// Parses command options like GNU getopt: combined short options, long options, values and interleaved operands.
import { textBefore } from '#lib/strings.ts';
import type { CommandCall } from '../machine.ts';

export interface ToolOptions {
  has(name: string): boolean;
  /** Returns the last value given for the option. */
  value(name: string): string | undefined;
  values(name: string): readonly string[];
  /** All options with their values, in command line order. */
  readonly all: readonly (readonly [string, string])[];
  words: readonly string[];
}

/** An invalid option. The command prints the message and exits. */
export class OptionError extends Error {}

/** An option that the real program has. The command prints the lab's notice instead of a usage error. */
export class UnsimulatedOptionError extends OptionError {
  constructor(readonly option: string) {
    super(`option '${option}' is not simulated`);
  }
}

interface ToolOption {
  name: string;
  value: string;
  isSimulated: boolean;
}

/** Maps every name of a command's options to its canonical name and whether it takes a value. */
export type ToolOptionTable = ReadonlyMap<string, ToolOption>;

/**
 * Compiles option specs: `a|all` is a flag, `n|lines=` requires a value, and `x|context=?` takes an optional one with
 * `=`. The first name in a spec is the canonical one used for lookups. A leading `!` marks an option that is not
 * simulated.
 */
export function compileOptionSpecs(specs: readonly string[]): ToolOptionTable {
  const known = new Map<string, ToolOption>();
  for (const one of specs) {
    const names = one.replace(/^!|=\??$/g, '');
    const value = /=\??$/.exec(one)?.[0] ?? '';
    const option = { name: textBefore(names, '|'), value, isSimulated: !one.startsWith('!') };
    for (const name of names.split('|')) known.set(name, option);
  }
  return known;
}

/** Adds the long option at `args[i]`, which may be abbreviated, to `found`. Returns the index of the last argument used. */
function parseLongOption(
  args: readonly string[],
  i: number,
  known: ToolOptionTable,
  found: [string, string][],
): number {
  const arg = args[i] ?? '';
  const long = arg.slice(2).split('=', 1)[0] ?? '';
  const value = arg.includes('=') ? arg.slice(arg.indexOf('=') + 1) : undefined;

  const alike = known.has(long) ? [] : [...known].filter(([name]) => name.length > 1 && name.startsWith(long));
  if (new Set(alike.map(([, option]) => option)).size > 1)
    throw new OptionError(
      `option '${arg}' is ambiguous; possibilities:${alike.map(([name]) => ` '--${name}'`).join('')}`,
    );
  const fitting = known.get(long) ?? alike[0]?.[1];
  if (!fitting) throw new OptionError(`unrecognized option '${arg}'`);
  if (!fitting.isSimulated) throw new UnsimulatedOptionError(`--${alike[0]?.[0] ?? long}`);
  if (fitting.value === '' && value !== undefined)
    throw new OptionError(`option '--${long}' doesn't allow an argument`);

  const takesNext = value === undefined && fitting.value === '=';
  const argument = takesNext ? args[i + 1] : (value ?? '');
  if (argument === undefined) throw new OptionError(`option '--${long}' requires an argument`);
  found.push([fitting.name, argument]);
  return takesNext ? i + 1 : i;
}

/** With `inOrder`, the first operand ends option parsing. */
export function parseToolOptions(args: readonly string[], known: ToolOptionTable, inOrder = false): ToolOptions {
  const found: [string, string][] = [];
  const words: string[] = [];
  for (let i = 0; ; i += 1) {
    const arg = args[i];
    if (arg === undefined) break;
    if (arg === '--' || (inOrder && !/^-./.test(arg))) {
      words.push(...args.slice(arg === '--' ? i + 1 : i));
      break;
    }
    if (arg.startsWith('--')) i = parseLongOption(args, i, known, found);
    else if (/^-./.test(arg) && !(known.has('NEGATIVE') && /^-[.\d]/.test(arg)))
      i = parseShortOptions(args, i, known, found);
    else words.push(arg);
  }
  return {
    all: found,
    has: (name) => found.some(([one]) => one === name),
    value: (name) => found.findLast(([one]) => one === name)?.[1],
    values: (name) => found.filter(([one]) => one === name).map(([, value]) => value),
    words,
  };
}

function parseShortOptions(
  args: readonly string[],
  i: number,
  known: ToolOptionTable,
  found: [string, string][],
): number {
  const arg = args[i] as string;
  for (let at = 1; at < arg.length; at += 1) {
    const option = known.get(arg.charAt(at));
    // A numeric option, as in `head -5`.
    const numeric = option ? undefined : known.get('NUMBER');
    if (numeric && /^\d+$/.test(arg.slice(at))) {
      found.push([numeric.name, arg.slice(at)]);
      return i;
    }
    if (!option) throw new OptionError(`invalid option -- '${arg[at]}'`);
    if (!option.isSimulated) throw new UnsimulatedOptionError(`-${arg[at]}`);
    const rest = arg.slice(at + 1);
    if (option.value === '=?' && rest !== '') {
      found.push([option.name, rest]);
      return i;
    }
    if (option.value !== '=') {
      found.push([option.name, '']);
      continue;
    }
    const argument = rest || args[i + 1];
    if (argument === undefined) throw new OptionError(`option requires an argument -- '${arg[at]}'`);
    found.push([option.name, argument]);
    return rest === '' ? i + 1 : i;
  }
  return i;
}

/** Prints an error prefixed with the command name, such as `ls: cannot access 'x': ...`. Returns the exit status. */
export function printToolError({ err, name }: Pick<CommandCall, 'err' | 'name'>, text: string, status = 1): number {
  err.push(`${name}: ${text}\n`);
  return status;
}
