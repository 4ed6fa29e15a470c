// Parses the options of ps in its three styles: UNIX (`-ef`), BSD (`aux`) and GNU (`--forest`).
import { getOwn } from '#lib/json.ts';

/** A requested column: `pid`, `comm=NAME` or `user:20`. */
export interface PsColumnSpec {
  name: string;
  head?: string;
  width?: number;
}

/** A process selector. A process is listed if it matches any selector. */
export interface PsSelector {
  by: 'comm' | 'pid' | 'ppid' | 'user' | 'tty' | 'sid';
  list: string[];
}

export interface PsOptions {
  columns: PsColumnSpec[];
  /** The names of the predefined column sets that were selected. */
  formats: string[];
  /** An option without a dash was used, which changes the default columns and the selection. */
  isBsd: boolean;
  everyProcess: boolean;
  /** `a`: include the processes of other users. */
  allUsers: boolean;
  /** BSD `r`. */
  onlyRunning?: boolean;
  /** BSD `c`: show the name of a command instead of its arguments. */
  showsNames?: boolean;
  /** BSD `x`: include processes without a terminal. */
  withoutTerminal: boolean;
  chosen: PsSelector[];
  sort: string[];
  forest: boolean;
  headless: boolean;
  /** The number of `w` flags. Two or more remove the line width limit. */
  wide: number;
  inverted: boolean;
}

/** A usage error. ps prints the message, followed by its help text. */
export class PsError extends Error {
  /** `option` is set if the error is about an unknown option. */
  constructor(
    message: string,
    readonly option?: string,
  ) {
    super(message);
  }
}

const listsOf: Readonly<Record<string, PsSelector['by']>> = {
  C: 'comm',
  p: 'pid',
  q: 'pid',
  u: 'user',
  U: 'user',
  t: 'tty',
  s: 'sid',
  g: 'sid',
};
const nameOfList: Readonly<Record<PsSelector['by'], string>> = {
  comm: 'command names',
  pid: 'process IDs',
  ppid: 'process IDs',
  user: 'users',
  tty: 'ttys',
  sid: 'session IDs',
};
const longLists: Readonly<Record<string, PsSelector['by']>> = {
  pid: 'pid',
  'quick-pid': 'pid',
  ppid: 'ppid',
  user: 'user',
  User: 'user',
  tty: 'tty',
  sid: 'sid',
};

const splitList = (text: string): string[] => text.split(/[\s,]+/).filter(Boolean);

/** Parses a column list such as `pid,comm=NAME,user:20`. The text after `=` is the header. */
const parseColumnSpecs = (text: string): PsColumnSpec[] =>
  text
    .split(text.includes('=') ? ',' : /[\s,]+/)
    .filter(Boolean)
    .map((word) => {
      const [, name = '', width, head] = /^([^:=]*)(?::(\d+))?(?:=(.*))?$/s.exec(word.trim()) ?? [];
      return { name, ...(width ? { width: Number(width) } : {}), ...(head === undefined ? {} : { head }) };
    });

/** UNIX-style flags, which follow a single dash. */
const flags: Readonly<Record<string, Partial<PsOptions>>> = {
  A: { everyProcess: true },
  a: { allUsers: true },
  d: { everyProcess: true },
  e: { everyProcess: true },
  f: { formats: ['f'] },
  F: { formats: ['F'] },
  H: { forest: true },
  j: { formats: ['j'] },
  l: { formats: ['l'] },
  N: { inverted: true },
  y: { formats: ['y'] },
};

/** BSD-style flags, which have no dash. */
const bsdFlags: Readonly<Record<string, Partial<PsOptions>>> = {
  a: { allUsers: true },
  c: { showsNames: true },
  e: {},
  f: { forest: true },
  g: {},
  h: { headless: true },
  j: { formats: ['bsdj'] },
  l: { formats: ['bsdl'] },
  r: { onlyRunning: true },
  u: { formats: ['u'] },
  x: { withoutTerminal: true },
};

const longFlags: Readonly<Record<string, Partial<PsOptions>>> = {
  deselect: { inverted: true },
  forest: { forest: true },
  headers: {},
  heading: {},
  'no-heading': { headless: true },
  'no-headings': { headless: true },
  'no-headers': { headless: true },
  noheader: { headless: true },
  noheaders: { headless: true },
  noheading: { headless: true },
  noheadings: { headless: true },
};

/**
 * Like procps, parses the arguments again as BSD options if they are invalid as they are, so that `-aux` means `aux`. If
 * that fails too, the first error counts.
 */
export function parsePsOptions(args: readonly string[], userExists: (name: string) => boolean): PsOptions {
  const parse = (forcesBsd: boolean): PsOptions => {
    const options = parseArguments(args, forcesBsd);
    if (options.chosen.some(({ by, list }) => by === 'user' && !list.every(userExists)))
      throw new PsError('user name does not exist');
    return options;
  };
  try {
    return parse(false);
  } catch (error) {
    // `-c` is a UNIX option that is not simulated, so its BSD meaning would be wrong.
    if (!(error instanceof PsError) || error.option === '-c') throw error;
    try {
      return parse(true);
    } catch {
      throw error;
    }
  }
}

const createOptions = (): PsOptions => ({
  columns: [],
  formats: [],
  isBsd: false,
  everyProcess: false,
  allUsers: false,
  withoutTerminal: false,
  chosen: [],
  sort: [],
  forest: false,
  headless: false,
  wide: 0,
  inverted: false,
});

function parseArguments(args: readonly string[], forcesBsd: boolean): PsOptions {
  const options = createOptions();
  const rest = [...args];
  const valueAfter = (attached: string | undefined, what: string, flag: string): string => {
    const value = attached || rest.shift();
    if (value === undefined || value === '') throw new PsError(`${what} must follow ${flag}`);
    return value;
  };
  /** Applies an option that takes a value, and returns false for any other letter. */
  const applyValueOption = (letter: string, after: string, dash: string): boolean => {
    const by = listsOf[letter];
    if (letter === 'o' || (letter === 'O' && dash)) {
      const list = valueAfter(after, 'format specification', `${dash}${letter}`);
      options.columns.push(...parseColumnSpecs(letter === 'O' ? `pid,${list},s,tname,time,args` : list));
    } else if (letter === 'k' && !dash)
      options.sort.push(...splitList(valueAfter(after, 'long sort specification', "'k'")));
    else if (by && (dash || 'pqUt'.includes(letter)))
      options.chosen.push({ by, list: splitList(valueAfter(after, `list of ${nameOfList[by]}`, `${dash}${letter}`)) });
    else return false;
    return true;
  };
  const letters = (word: string, dash: string, known: typeof flags): void => {
    options.isBsd ||= !dash;
    for (let at = 0; at < word.length; at += 1) {
      const letter = word.charAt(at);
      if (applyValueOption(letter, word.slice(at + 1), dash)) return;
      const flag = known[letter];
      if (flag) Object.assign(options, flag, { formats: [...options.formats, ...(flag.formats ?? [])] });
      else if (letter === 'w') options.wide += 1;
      else throw new PsError(dash ? 'unsupported SysV option' : 'unsupported option (BSD syntax)', dash + letter);
    }
  };
  for (let arg = rest.shift(); arg !== undefined; arg = rest.shift()) {
    if (arg.startsWith('--')) parseLongOption(arg.slice(2), options, valueAfter);
    else if (/^-./.test(arg) && forcesBsd) letters(arg.slice(1), '', bsdFlags);
    else if (/^-./.test(arg)) letters(arg.slice(1), '-', flags);
    else if (/^\d[\d,]*$/.test(arg)) letters(`p${arg}`, '', bsdFlags);
    else letters(arg, '', bsdFlags);
  }
  return options;
}

function parseLongOption(
  text: string,
  options: PsOptions,
  valueAfter: (attached: string | undefined, what: string, flag: string) => string,
): void {
  const [name = ''] = text.split('=', 1);
  const value = text.includes('=') ? text.slice(name.length + 1) : undefined;
  const by = getOwn(longLists, name);
  if (by) options.chosen.push({ by, list: splitList(valueAfter(value, `list of ${nameOfList[by]}`, `--${name}`)) });
  else if (name === 'format')
    options.columns.push(...parseColumnSpecs(valueAfter(value, 'format specification', '--format')));
  else if (name === 'sort') options.sort.push(...splitList(valueAfter(value, 'long sort specification', '--sort')));
  else if (['cols', 'columns', 'width', 'lines', 'rows'].includes(name)) valueAfter(value, 'number', `--${name}`);
  else if (getOwn(longFlags, name)) Object.assign(options, getOwn(longFlags, name));
  else throw new PsError('unknown gnu long option', `--${name}`);
}
