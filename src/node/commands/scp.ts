// scp: copies files between hosts, logging in as ssh would.
import {
  type CommandCall,
  defineTool,
  FileError,
  type FileInfo,
  printToolError,
  resolveShellPath,
  type ShellCommand,
  type ShellProgram,
  type ToolOptions,
  tryFileOperation,
} from '#linux/shell/index.ts';
import { ignoreFileError } from '#linux/shell/tools/fileErrors.ts';
import { baseNameOf } from '#linux/shell/tools/pathHelpers.ts';
import { getUserAccount, type HostMachine, machineOf } from './commandEnvironment.ts';
import { connectOverSsh } from './logins.ts';

/** A file operand as the user typed it, with its resolved host and path. */
interface ScpLocation {
  machine: HostMachine;
  remote: boolean;
  shown: string;
  path: string;
}

interface CopyOptions {
  call: CommandCall;
  keep: boolean;
  quiet: boolean;
}

const childLocation = (location: ScpLocation, name: string): ScpLocation => ({
  ...location,
  shown: `${location.shown.replace(/\/$/, '')}/${name}`,
  path: resolveShellPath(location.path, name),
});

/** Returns undefined if stat fails, including when a path component is a file. */
function tryStat({ machine, path }: ScpLocation): FileInfo | undefined {
  return ignoreFileError(() => machine.files.stat(path));
}

/** Parses a local path or `[user@]host:path`. A colon after a slash is part of a file name. */
function* resolveOperand(call: CommandCall, word: string): ShellProgram<ScpLocation | undefined> {
  const here = machineOf(call);
  const [, target, named = ''] = /^([^/:]+):(.*)$/s.exec(word) ?? [];
  if (target === undefined) return { machine: here, remote: false, shown: word, path: call.shell.resolve(word) };

  const at = target.indexOf('@');
  const machine = yield* connectOverSsh(call, target.slice(at + 1), at < 0 ? here.user : target.slice(0, at));
  if (!machine) return undefined;

  const shown = named.replace(/^~(\/+|$)/, '') || '.';
  return { machine, remote: true, shown, path: resolveShellPath(getUserAccount(machine.user).home, shown) };
}

const units = ' KMGT';

/** Scales a byte count as OpenSSH's progress meter does. */
function scaleBytes(bytes: number, limit: number): [number, string] {
  let value = bytes;
  let unit = 0;
  for (; value >= limit && unit < 4; unit += 1) value = Math.floor((value + 512) / 1024);
  return [value, unit === 0 ? '  ' : `${units[unit]}B`];
}

/** Formats the progress meter of a completed file, assuming a transfer time of 0.01 seconds. */
function formatProgressMeter(name: string, size: number, columns: number): string {
  const [much, unit] = scaleBytes(size, 10_000);
  const [fast, unitOfRate] = scaleBytes(size * 10_000, 100_000);
  const [rate, rateUnit] = unitOfRate === '  ' ? [Math.floor((fast + 512) / 1024), 'KB'] : [fast, unitOfRate];
  const width = Math.max(0, columns - 36);
  const speed = `${String(Math.floor((rate + 5) / 100)).padStart(3)}.${Math.floor((rate + 5) / 10) % 10}${rateUnit}/s`;
  return `\r${name.slice(0, width).padEnd(width)} 100% ${String(much).padStart(4)}${unit} ${speed}   00:00    \n`;
}

function copyFile({ call, keep, quiet }: CopyOptions, from: ScpLocation, to: ScpLocation): boolean {
  const { machine, path } = to;
  const info = tryStat(from);
  let text = '';
  if (!info) return false;
  if (
    !tryFileOperation(
      call,
      () => (text = from.machine.files.read(from.path)),
      (reason) => `${from.remote ? 'remote open' : 'open local'} "${from.shown}": ${reason}`,
    )
  )
    return false;

  const isNew = !tryStat(to);
  if (
    !tryFileOperation(
      call,
      () => machine.files.write(path, text),
      (reason) => `${to.remote ? 'dest open' : 'open local'} "${to.shown}": ${reason}`,
    )
  )
    return false;

  // A writable file owned by another user keeps its mode.
  const own = machine.user === 'root' || machine.files.stat(path)?.owner === machine.user;
  if (own && (isNew || keep)) machine.files.chmod(path, info.mode & (keep ? 0o777 : 0o755));
  if (keep) machine.files.touch(path, info.at);
  if (!quiet) call.out.push(formatProgressMeter(baseNameOf(from.path), info.size, machine.columns));
  return true;
}

/** A valid Linux file name that would leave the target directory on Windows. */
const climbsOnWindows = /(?:^|\\)\.\.(?:\\|$)/;

function copyTree(copyOptions: CopyOptions, from: ScpLocation, to: ScpLocation): boolean {
  const info = tryStat(from);
  if (!info?.directory) return copyFile(copyOptions, from, to);

  // List the entries before copying, because the destination may be inside the source.
  let names: readonly string[] = [];
  const list = (): void => {
    const found = from.machine.files.names(from.path);
    if (!found) throw new FileError('EACCES');
    names = found;
  };
  const operation = from.remote ? 'remote readdir' : 'local opendir';
  if (!tryFileOperation(copyOptions.call, list, (reason) => `${operation} "${from.shown}": ${reason}`)) return false;

  const { files } = to.machine;
  const isNew = !tryStat(to);
  const make = (): void => {
    if (isNew) files.makeDirectory(to.path);
    if (isNew || copyOptions.keep) files.chmod(to.path, info.mode & (copyOptions.keep ? 0o7777 : ~0o022));
  };
  if (
    !tryFileOperation(
      copyOptions.call,
      make,
      (reason) => `${to.remote ? 'remote mkdir' : 'mkdir'} "${to.shown}": ${reason}`,
    )
  )
    return false;

  const copyEntry = (name: string): boolean =>
    from.remote && climbsOnWindows.test(name)
      ? printToolError(copyOptions.call, `Server sent suspect path "${name}" during readdir of "${from.shown}"`) === 0
      : copyTree(copyOptions, childLocation(from, name), childLocation(to, name));
  return names.map(copyEntry).every(Boolean);
}

/** Copies one source operand. Returns true if all of it was copied. */
function copySource(copyOptions: CopyOptions, from: ScpLocation, target: ScpLocation, recursive: boolean): boolean {
  const { call } = copyOptions;
  const info = tryStat(from);
  const to = tryStat(target)?.directory ? childLocation(target, baseNameOf(from.path)) : target;
  if (!info)
    return (
      printToolError(
        call,
        from.remote
          ? `${from.shown}: No such file or directory`
          : `stat local "${from.shown}": No such file or directory`,
      ) === 0
    );

  if (info.directory && !recursive && from.remote)
    return printToolError(call, `download ${from.shown}: not a regular file`) === 0;
  const isDone =
    info.directory && !recursive
      ? printToolError(call, `local "${from.shown}" is not a regular file`) === 0
      : copyTree(copyOptions, from, to);
  if (!isDone && !from.remote)
    printToolError(
      call,
      `failed to upload ${info.directory && recursive ? 'directory' : 'file'} ${from.shown} to ${target.shown}`,
    );

  return isDone;
}

function* copyAll(call: CommandCall, options: ToolOptions): ShellProgram<number> {
  const { words } = options;
  if (words.length < 2) {
    call.err.push(
      'usage: scp [-346ABCOpqRrsTv] [-c cipher] [-D sftp_server_path] [-F ssh_config]\n           [-i identity_file] [-J destination] [-l limit] [-o ssh_option]\n           [-P port] [-S program] [-X sftp_option] source ... target\n',
    );
    return 1;
  }

  const target = yield* resolveOperand(call, words.at(-1) as string);
  if (!target) return printToolError(call, 'Connection closed', 255);
  if (words.length > 2 && !tryStat(target)?.directory)
    return printToolError(
      call,
      `${target.shown}: ${tryStat(target) ? 'Not a directory' : 'No such file or directory'}`,
    );

  const copyOptions = { call, keep: options.has('p'), quiet: options.has('q') || !call.out.terminal };
  let status = 0;
  for (const word of words.slice(0, -1)) {
    const from = yield* resolveOperand(call, word);
    if (!from) return printToolError(call, 'Connection closed', 255);
    if (!copySource(copyOptions, from, target, options.has('r'))) status = 1;
  }

  return status;
}

const flags = ['3', '4', '6', 'A', 'B', 'C', 'O', 'p', 'q', 'R', 'r', 's', 'T', 'v'];
const valued = ['c=', 'D=', 'F=', 'i=', 'J=', 'l=', 'o=', 'P=', 'S=', 'X='];

export const scp: ShellCommand = defineTool([...flags, ...valued], copyAll);
