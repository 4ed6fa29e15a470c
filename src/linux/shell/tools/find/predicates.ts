// The predicates of find: name, type, size, time and permission tests.
import type { CommandCall, FileInfo } from '../../machine.ts';
import { compileGlob } from '../../patterns.ts';
import { compilePosixRegex, isPatternError } from '../../regexp/index.ts';
import { parseDateString } from '../dateParser.ts';
import { parseFileMode } from '../modes.ts';

/** A file visited by find. */
export interface FindEntry {
  /** The path as printed, such as `./a/b`. */
  shown: string;
  path: string;
  name: string;
  /** The starting point under which the file was found. */
  root: string;
  depth: number;
  info: FileInfo;
}

export type FindPredicate = (entry: FindEntry, call: CommandCall) => boolean;

/** An invalid argument. The message is the one that find prints. */
export class FindError extends Error {}

const day = 24 * 3600_000;
const sizes: Readonly<Record<string, number>> = { c: 1, w: 2, b: 512, k: 1024, M: 1_048_576, G: 1_073_741_824 };

/** Parses a numeric argument (`+5`, `-5` or `5`) into a predicate. */
function parseComparison(option: string, text: string, unit = ''): (value: number) => boolean {
  const found = /^([-+]?)(\d+(?:\.\d+)?)$/.exec(text);
  if (!found) throw new FindError(`invalid argument \`${text}${unit}' to \`${option}'`);
  const wanted = Number(found[2]);
  return (value) => (found[1] === '+' ? value > wanted : found[1] === '-' ? value < wanted : value === wanted);
}

const ageTest =
  (unit: number) =>
  (text: string, option: string): FindPredicate => {
    const fits = parseComparison(option, text);
    return ({ info }, { shell }) => fits(Math.floor((shell.machine.now() - info.at) / unit));
  };

const glob =
  (of: (entry: FindEntry) => string, ignoreCase = false) =>
  (text: string): FindPredicate => {
    const fits = compileGlob(ignoreCase ? text.toLowerCase() : text);
    return (entry) => fits.test(ignoreCase ? of(entry).toLowerCase() : of(entry));
  };

/** The regex must match the whole path. The default syntax is Emacs. */
const regexTest =
  (ignoreCase: boolean) =>
  (text: string, _option: string, kind: string): FindPredicate => {
    const extended = /extended|egrep|awk/.test(kind);
    const source = extended
      ? text
      : text.replace(/(\\?)([+?])/g, (_, back: string, char: string) => (back ? char : `\\${char}`));
    try {
      const pattern = compilePosixRegex(source, { extended }, { ignoreCase, whole: 'line' });
      return ({ shown }) => pattern.test(shown);
    } catch (error) {
      if (!isPatternError(error)) throw error;
      throw new FindError(`failed to compile regular expression '${text}': ${error.message}`);
    }
  };

function size(text: string, option: string): FindPredicate {
  const unit = /[cwbkMG]$/.exec(text)?.[0];
  const invalid = /^[-+]?\d+([^\d])$/.exec(text)?.[1];
  if (invalid && !unit) throw new FindError(`invalid -size type \`${invalid}'`);
  const fits = parseComparison(option, unit ? text.slice(0, -1) : text, unit);
  return ({ info }) => fits(Math.ceil(info.size / (sizes[unit ?? 'b'] as number)));
}

function permissions(text: string): FindPredicate {
  const sign = /^[-/]/.exec(text)?.[0];
  const wanted = parseFileMode(sign ? text.slice(1) : text, 0, false);
  if (wanted === undefined) throw new FindError(`invalid mode ‘${text}’`);
  return ({ info: { mode } }) =>
    sign === '-'
      ? (mode & wanted) === wanted
      : sign === '/'
        ? wanted === 0 || (mode & wanted) !== 0
        : (mode & 0o7777) === wanted;
}

export const fileTypeLetter = ({ info, path }: FindEntry): string => {
  if (info.link !== undefined) return 'l';
  if (info.directory) return 'd';
  return path.startsWith('/dev/') ? 'c' : 'f';
};

function type(text: string): FindPredicate {
  const wanted = text.split(',');
  const wrong = wanted.find((one) => !/^[bcdpflsD]$/.test(one));
  if (wrong !== undefined)
    throw new FindError(
      wrong.length > 1 ? 'Must separate multiple arguments to -type using: ‘,’' : `Unknown argument to -type: ${wrong}`,
    );
  return (entry) => wanted.includes(fileTypeLetter(entry));
}

const newer = (text: string, _option: string, _kind: string, { shell }: CommandCall): FindPredicate => {
  const other = shell.machine.files.stat(shell.resolve(text));
  if (!other) throw new FindError(`‘${text}’: No such file or directory`);
  return ({ info }) => info.at > other.at;
};

const newerThan = (text: string, _option: string, _kind: string, { shell }: CommandCall): FindPredicate => {
  const at = parseDateString(text, shell.machine.now(), shell.variables.get('TZ') ?? '');
  if (at === undefined) throw new FindError(`I cannot figure out how to interpret ‘${text}’ as a date or time`);
  return ({ info }) => info.at > at;
};

const isEmpty: FindPredicate = ({ info, path }, { shell }) =>
  info.directory ? shell.machine.files.names(path)?.length === 0 : info.link === undefined && info.size === 0;
const accessTest =
  (access: 'r' | 'w' | 'x'): FindPredicate =>
  ({ path }, { shell }) =>
    shell.machine.files.allows(path, access);

/** Tests that take no argument. */
export const testsWithoutArgument: Readonly<Record<string, FindPredicate>> = {
  '-true': () => true,
  '-false': () => false,
  '-empty': isEmpty,
  '-readable': accessTest('r'),
  '-writable': accessTest('w'),
  '-executable': accessTest('x'),
  '-nouser': () => false,
  '-nogroup': () => false,
};

const owner = (text: string, name: string): boolean => name === text || (text === '0' && name === 'root');

export const testsWithArgument: Readonly<
  Record<string, (text: string, option: string, regextype: string, call: CommandCall) => FindPredicate>
> = {
  '-name': glob(({ name }) => name),
  '-iname': glob(({ name }) => name, true),
  '-path': glob(({ shown }) => shown),
  '-wholename': glob(({ shown }) => shown),
  '-ipath': glob(({ shown }) => shown, true),
  '-lname': glob(({ info }) => info.link ?? ''),
  '-regex': regexTest(false),
  '-iregex': regexTest(true),
  '-type': type,
  '-xtype': type,
  '-size': size,
  '-perm': permissions,
  '-mtime': ageTest(day),
  '-ctime': ageTest(day),
  '-atime': ageTest(day),
  '-mmin': ageTest(60_000),
  '-cmin': ageTest(60_000),
  '-amin': ageTest(60_000),
  '-newer': newer,
  '-anewer': newer,
  '-cnewer': newer,
  '-newermt': newerThan,
  '-user':
    (text) =>
    ({ info }) =>
      owner(text, info.owner),
  '-group':
    (text) =>
    ({ info }) =>
      owner(text, info.group),
  '-uid':
    (text) =>
    ({ info }) =>
      owner(text, info.owner),
  '-gid':
    (text) =>
    ({ info }) =>
      owner(text, info.group),
  '-links': (text, option) => {
    const fits = parseComparison(option, text);
    return ({ info }) => fits(info.directory ? 2 : 1);
  },
};
