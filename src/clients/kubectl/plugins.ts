// kubectl plugins: executables on the PATH that provide commands kubectl does not have.
import type { ProgramWait, SubprocessResult } from '#lib/sim/index.ts';
import type { Program } from './call.ts';
import type { KubectlEnvironment } from './environment.ts';
import { CommandError } from './errors.ts';
import { childrenOf } from './grammar/commands.ts';
import type { ResolvedKubectlCommand } from './grammar/find.ts';
import { splitPathList } from './kubeconfig/paths.ts';

const prefix = 'kubectl';

/** Commands that cobra adds later, which plugins cannot override. */
const reserved = new Set(['help', '__complete', '__completeNoDesc']);

/** Commands whose subcommands may be plugins. */
const extensibleCommands = new Set(['create']);

function isExecutable({ files }: KubectlEnvironment, path: string): boolean {
  try {
    const { directory, mode } = files.stat(path);
    return !directory && (mode & 0o111) !== 0;
  } catch {
    return false;
  }
}

/** Returns the path of the named executable on the PATH. */
function findOnPath(environment: KubectlEnvironment, name: string): string | undefined {
  // On Windows, the file extension marks an executable and is omitted from the command name.
  const endings = environment.windows
    ? (environment.env.PATHEXT ?? '.COM;.EXE;.BAT;.CMD').toLowerCase().split(';')
    : [''];
  return splitPathList(environment, 'PATH')
    .flatMap((directory) => endings.map((ending) => `${directory}/${name}${ending}`))
    .find((path) => isExecutable(environment, path));
}

/** Finds the plugin whose name matches the most leading arguments, and at least `minArgs` of them. */
function findPlugin(
  argv: readonly string[],
  environment: KubectlEnvironment,
  minArgs: number,
): ProgramWait | undefined {
  const firstFlag = argv.findIndex((word) => word.startsWith('-'));
  const words = firstFlag < 0 ? argv : argv.slice(0, firstFlag);
  for (let length = words.length; length >= minArgs; length -= 1) {
    const name = words.slice(0, length).map((word) => word.replaceAll('-', '_'));
    const command = name.some((word) => word.includes('/'))
      ? undefined
      : findOnPath(environment, [prefix, ...name].join('-'));
    if (command)
      return {
        for: 'program',
        command,
        args: argv.slice(length),
        env: { KUBECTL_PATH: environment.program ?? 'kubectl' },
      };
  }
  return undefined;
}

/** Finds the plugin for arguments that match no built-in command. */
export function findCommandPlugin(argv: readonly string[], environment: KubectlEnvironment): ProgramWait | undefined {
  const name = argv.find((word) => !word.startsWith('-'));
  return name === undefined || reserved.has(name) ? undefined : findPlugin(argv, environment, 1);
}

/** Finds the plugin for an unknown subcommand of a built-in command. */
export function findSubcommandPlugin(
  argv: readonly string[],
  { command, args }: ResolvedKubectlCommand,
  environment: KubectlEnvironment,
): ProgramWait | undefined {
  const [word] = args;
  if (
    !extensibleCommands.has(command.command) ||
    word === undefined ||
    word.startsWith('-') ||
    childrenOf(command).some(({ name }) => name === word)
  )
    return undefined;
  return findPlugin(argv, environment, argv.length - args.length + 1);
}

/** Runs the plugin in place of kubectl and returns its exit code. */
export function* runPlugin(plugin: ProgramWait): Program<number> {
  const { status, error } = (yield plugin) as SubprocessResult;
  if (error !== undefined)
    throw new CommandError(`Error: ${error.replace(/^fork\/exec \S+: /, '')}`, { verbatim: true });
  return status;
}
