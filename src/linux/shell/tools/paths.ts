// Path commands: readlink, realpath, basename, dirname.
import { type CommandCall, FileError, type ShellFileSystem } from '../machine.ts';
import { resolveShellPath } from '../patterns.ts';
import { relativePathFrom } from './ln.ts';
import { defineSyncTool, reportExtraOperand, reportMissingOperand, tryFileOperation } from './tool.ts';

/** Which path components must exist: `all`, `most` (all but the last) or `none`. */
type RequiredComponents = 'all' | 'most' | 'none';

/** Resolves symlinks, `.` and `..`. Throws FileError if a required component is missing. */
function canonicalize(files: ShellFileSystem, path: string, needed: RequiredComponents, depth = 0): string {
  if (depth > 40) throw new FileError('ELOOP');
  let done = '/';
  const steps = path.split('/').filter(Boolean);
  for (const [i, step] of steps.entries()) {
    const next = resolveShellPath(done, step);
    const found = files.stat(next, false);
    if (!found && (needed === 'all' || (needed === 'most' && i < steps.length - 1))) throw new FileError('ENOENT');
    if (found?.link !== undefined)
      return canonicalize(
        files,
        [resolveShellPath(done, found.link), ...steps.slice(i + 1)].join('/'),
        needed,
        depth + 1,
      );
    if (found && !found.directory && i < steps.length - 1 && needed !== 'none') throw new FileError('ENOTDIR');
    done = next;
  }
  return done;
}

/** Returns the target for error messages, which discards them in quiet mode. */
const errorTarget = (call: CommandCall, isQuiet: boolean): Pick<CommandCall, 'err' | 'name'> =>
  isQuiet ? { name: call.name, err: { ...call.err, push: () => {} } } : call;

const requiredComponentsFor = (has: (name: string) => boolean): RequiredComponents =>
  has('m') ? 'none' : has('e') ? 'all' : 'most';

export const readlink = defineSyncTool(
  [
    'f|canonicalize',
    'e|canonicalize-existing',
    'm|canonicalize-missing',
    'n|no-newline',
    'q|quiet',
    's|silent',
    'z|zero',
    'v|verbose',
  ],
  (call, options) => {
    const { files } = call.shell.machine;
    const end = options.has('z') ? '\0' : options.has('n') && options.words.length === 1 ? '' : '\n';
    const follows = ['f', 'e', 'm'].some((name) => options.has(name));
    let status = options.words.length === 0 ? reportMissingOperand(call) : 0;
    for (const name of options.words) {
      const path = call.shell.resolve(name);
      const shown = (text: string | undefined): void => {
        if (text === undefined) status = 1;
        else call.out.push(text + end);
      };
      if (!follows) shown(files.stat(path, false)?.link);
      else if (
        !tryFileOperation(
          errorTarget(call, !options.has('v')),
          () => shown(canonicalize(files, path, requiredComponentsFor(options.has))),
          (reason) => `${name}: ${reason}`,
        )
      )
        status = 1;
    }
    return status;
  },
);

export const realpath = defineSyncTool(
  [
    'e|canonicalize-existing',
    'm|canonicalize-missing',
    's|strip|no-symlinks',
    'L|logical',
    'P|physical',
    'q|quiet',
    'z|zero',
    'relative-to=',
    '!relative-base=',
  ],
  (call, options) => {
    const { files } = call.shell.machine;
    if (options.words.length === 0) return reportMissingOperand(call);
    const needed = requiredComponentsFor(options.has);
    const whole = (name: string): string =>
      options.has('s') ? call.shell.resolve(name) : canonicalize(files, call.shell.resolve(name), needed);
    let status = 0;
    for (const name of options.words) {
      const print = (): void => {
        const path = whole(name);
        const directory = options.value('relative-to');
        call.out.push(
          `${directory === undefined ? path : relativePathFrom(whole(directory), path)}${options.has('z') ? '\0' : '\n'}`,
        );
      };
      if (!tryFileOperation(errorTarget(call, options.has('q')), print, (reason) => `${name}: ${reason}`)) status = 1;
    }
    return status;
  },
);

export const basename = defineSyncTool(['s|suffix=', 'a|multiple', 'z|zero'], (call, options) => {
  const { words } = options;
  if (words.length === 0) return reportMissingOperand(call);
  const many = options.has('a') || options.has('s');
  if (!many && words[2] !== undefined) return reportExtraOperand(call, words[2]);
  const suffix = options.value('s') ?? (many ? '' : (words[1] ?? ''));
  for (const word of many ? words : words.slice(0, 1)) {
    const last =
      word
        .replace(/(.)\/+$/, '$1')
        .split('/')
        .at(-1) ||
      (word && '/');
    call.out.push(`${suffix && last !== suffix && last.endsWith(suffix) ? last.slice(0, -suffix.length) : last}\n`);
  }
  return 0;
});

export const dirname = defineSyncTool(['z|zero'], (call, { words }) => {
  if (words.length === 0) return reportMissingOperand(call);
  for (const word of words) {
    const text = word.replace(/(.)\/+$/, '$1');
    call.out.push(`${text.includes('/') ? text.slice(0, text.lastIndexOf('/')).replace(/\/+$/, '') || '/' : '.'}\n`);
  }
  return 0;
});
