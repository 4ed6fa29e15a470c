// Resolves a command name that is not a builtin or function to a program on the PATH or an executable file.
import { explainMissingProgram, formatLimitNotice, suggestLabCommand } from '#lib/unsimulated/index.ts';
import { parseExecutableName } from '../host/index.ts';
import { type CommandCall, deriveCall, type ShellCommand, type ShellMachine } from './machine.ts';
import { write } from './streams.ts';
import { withHelpAndVersion } from './tools/help/index.ts';
import type { Shell } from './types.ts';

/** The assumed location of programs on a machine that does not expose them as files. */
const programDirectory = '/usr/bin';

/** Returns the path of a program, or undefined if it is not found. */
export function findProgramPath(shell: Shell, name: string): string | undefined {
  const { files } = shell.machine;
  if (name.includes('/'))
    return files.stat(shell.resolve(name)) && files.allows(shell.resolve(name), 'x')
      ? name
      : programAt(shell, name)
        ? name
        : undefined;

  const { found } = shell;
  const directories = shell.variables.get('PATH') ?? '';
  if (found.path !== directories) found.programs.clear();
  found.path = directories;

  const known = found.programs.get(name);
  if (known !== undefined && programAt(shell, known)) return known;

  const path = searchPath(shell, directories, name);
  if (path !== undefined) found.programs.set(name, path);
  return path;
}

function searchPath(shell: Shell, directories: string, name: string): string | undefined {
  const { machine } = shell;
  const { files } = machine;
  for (const directory of directories.split(':')) {
    // An empty PATH entry means the current directory.
    const path = `${(directory || '.').replace(/\/$/, '')}/${name}`;
    const whole = shell.resolve(path);
    const found = files.stat(whole);
    if (found && !found.directory && files.allows(whole, 'x')) return path;
    if (directory === programDirectory && machine.program(name)) return path;
  }
  return undefined;
}

/** The installed command at a path such as `/usr/bin/kubectl` or `/bin/ls`. */
function programAt(shell: Shell, path: string): ShellCommand | undefined {
  const { machine } = shell;
  const whole = shell.resolve(path);
  return (
    machine.program(path) ??
    (whole === path ? undefined : machine.program(whole)) ??
    (/^\/(usr\/)?(local\/)?s?bin\/[^/]+$/.test(whole)
      ? machine.program(whole.slice(whole.lastIndexOf('/') + 1))
      : undefined)
  );
}

export interface CommandLookupFailure {
  problem: string;
  status: number;
  /** A `cka-lab:` line to print after the error. */
  notice?: string | undefined;
}

/** A downloaded or copied executable runs whether or not its package is installed. */
const programInFile = ({ machine }: Shell, name: string): ShellCommand | undefined =>
  machine.standaloneProgram?.(name) ?? machine.program(name);

/** The command that runs an executable file, which is either a copy of a program or a script. */
const commandForFile =
  (path: string): ShellCommand =>
  (call) => {
    const text = call.shell.readFile(path);
    const program = parseExecutableName(text);
    const copied = program === undefined ? undefined : programInFile(call.shell, program);
    if (copied) return copied(call);

    const [, interpreter, flags = ''] = /^#!\s*(?:\S*\/env +)?(?:\S*\/)?([\w.]+)(.*)/.exec(text) ?? [];
    const other = interpreter === undefined || interpreter.endsWith('sh') ? undefined : interpreter;
    if (other !== undefined) return runInterpreter(call, other, [...flags.split(/\s+/).filter(Boolean), path]);

    // A script without an interpreter line is run by the calling shell.
    const caller = call.shell.machine.errorFormatter || call.shell.options.has('dash') ? 'sh' : 'bash';
    return runScript(call, text, path, call.args, { program: interpreter ?? caller, file: path });
  };

/** Runs a script whose first line names an interpreter other than a shell, such as python3 or awk. */
function* runInterpreter(call: CommandCall, name: string, args: readonly string[]): ReturnType<ShellCommand> {
  const program = call.shell.machine.program(name);
  if (program) return yield* program(deriveCall(call, { name, args: [...args, ...call.args] }));
  call.err.push(`/usr/bin/env: ‘${name}’: No such file or directory\n`);
  return 127;
}

/** The options that a shell has because of its name: on Debian, sh is dash. */
export const shellDialectOptions = ({ tools = 'gnu' }: Pick<ShellMachine, 'tools'>, name: string): string[] =>
  tools === 'gnu' && /(^|\/)(da)?sh$/.test(name) ? ['dash'] : [];

interface RunScriptOptions {
  /** The name that the script's shell is invoked as. */
  program: string;
  options?: readonly string[];
  /** The script's path, if it comes from a file. */
  file?: string | undefined;
}

/** Runs a script in a new shell. */
export function runScript(
  call: CommandCall,
  text: string | undefined,
  name: string,
  args: readonly string[],
  { program, options = [], file }: RunScriptOptions,
): ReturnType<ShellCommand> {
  const { shell, input, out, err } = call;
  return shell.runScript(
    text,
    {
      environment: call.env,
      name,
      args,
      options: [...options, ...shellDialectOptions(shell.machine, program)],
      file,
      errorFormatter: shell.machine.errorFormatter?.(program),
    },
    { input, out, err, more: shell.standard.more },
  );
}

function commandNotFound({ machine }: Shell, name: string): CommandLookupFailure {
  const failure = { problem: `${name}: command not found`, status: 127 };
  // An installed program is not found only if the PATH is wrong.
  if (machine.program(name)) return failure;

  // Only containers have their own error formatter.
  const location = machine.errorFormatter ? 'container' : 'host';
  const limit = explainMissingProgram(name, location);
  const maySuggest = !limit && (machine.program('cka-lab') || (name === 'why' && location === 'host'));
  const suggestion = maySuggest ? suggestLabCommand(name) : undefined;
  if (suggestion && machine.effects) machine.effects.hasSuggestedLabCommand = true;

  return { ...failure, notice: limit ?? suggestion };
}

const reportUnsimulated = (program: string): ShellCommand =>
  function* ({ err }) {
    yield* write(err, formatLimitNotice(`running ${program} directly`, 'The program is installed and intact.'));
    return 1;
  };

/** Returns the named program, or the error and exit status if it cannot be run. */
export function findProgram(shell: Shell, name: string): ShellCommand | CommandLookupFailure {
  const { files } = shell.machine;
  const path = findProgramPath(shell, name);
  if (name.includes('/')) {
    const whole = shell.resolve(name);
    const found = files.stat(whole);
    if (!found && !programAt(shell, name))
      return shell.machine.fallbackProgram?.() ?? { problem: `${name}: No such file or directory`, status: 127 };
    if (found?.directory) return { problem: `${name}: Is a directory`, status: 126 };
    if (path === undefined) return { problem: `${name}: Permission denied`, status: 126 };
  }

  if (path === undefined) return shell.machine.fallbackProgram?.() ?? commandNotFound(shell, name);
  const text =
    files.stat(shell.resolve(path)) !== undefined && files.allows(shell.resolve(path), 'r') ? shell.readFile(path) : '';
  const isScript = text.startsWith('#!');
  const interpreter = /^#!\s*(\S+)/.exec(text)?.[1];
  if (interpreter !== undefined && !files.stat(shell.resolve(interpreter)) && !programAt(shell, interpreter))
    return {
      problem: `${name}: ${shell.machine.errorFormatter ? 'No such file or directory' : 'cannot execute: required file not found'}`,
      status: 127,
    };

  const program = parseExecutableName(text);
  // On the user's real filesystem, a binary with the name of a simulated program is a different program; the simulated
  // one takes precedence.
  if (program !== undefined && !programInFile(shell, program) && !programAt(shell, path))
    // Anything but a name after the header is a damaged file, or a real binary.
    return /^[\w.+-]+$/.test(program)
      ? reportUnsimulated(program)
      : { problem: `${path}: cannot execute binary file: Exec format error`, status: 126 };

  const installed = isScript ? undefined : programAt(shell, path);
  return installed ? withHelpAndVersion(path, installed) : commandForFile(path);
}
