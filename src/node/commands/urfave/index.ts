// Runs a program built with urfave/cli: resolves the subcommand, parses its flags and passes it the remaining
// arguments.
import { type CommandCall, reportUnsimulated, type ShellProgram } from '#linux/shell/index.ts';
import {
  helpCommand,
  helpFlagOf,
  isNamed,
  readFlags,
  type UrfaveAppSpec,
  type UrfaveCommandSpec,
  UrfaveFlagValues,
  UrfaveUsageError,
  versionFlagOf,
} from './grammar.ts';
import { formatAppHelp, formatCommandHelp } from './help.ts';

export type { UrfaveAppSpec } from './grammar.ts';

/** A command error, which the program formats and prints in its `fail` hook. */
export class UrfaveCommandError extends Error {}

/** Ends the program with a specific exit status. The message is printed verbatim. */
export class UrfaveExitError extends Error {
  constructor(
    message: string,
    readonly status: number,
  ) {
    super(message);
  }
}

export interface UrfaveContext {
  call: CommandCall;
  /** The global flags, given before the subcommand. */
  global: UrfaveFlagValues;
  flags: UrfaveFlagValues;
  args: readonly string[];
  /** Prints the command's usage, as most commands do when given the wrong number of arguments. */
  showHelp(): void;
}

/** A command handler. Most are synchronous; those that need to wait return a shell program. */
export type UrfaveAction = (context: UrfaveContext) => ShellProgram<void> | void;

export interface UrfaveApp {
  spec: UrfaveAppSpec;
  /** Keyed by command path, such as `images ls`. */
  actions: Readonly<Record<string, UrfaveAction>>;
  /** The paths of real commands that `spec` lacks, and of flags that have no effect, such as `images pull --sync`. */
  unsimulated?: readonly string[];
  /** Runs before any subcommand. */
  before?(context: Pick<UrfaveContext, 'call' | 'global' | 'args'>): void;
  /** Prints a fatal error in the program's format. */
  fail(call: CommandCall, message: string): void;
}

interface CommandScope {
  app: UrfaveAppSpec;
  call: CommandCall;
  path: string;
  command: UrfaveCommandSpec;
  global: UrfaveFlagValues;
}

const noTopic = (word: string): UrfaveExitError => new UrfaveExitError(`No help topic for '${word}'`, 3);

function parseCommandFlags(
  { app, call, path, command }: CommandScope,
  words: readonly string[],
  help: () => string,
  isRoot = false,
): { flags: UrfaveFlagValues; args: string[] } {
  const flags = new UrfaveFlagValues(
    [...(command.flags ?? []), helpFlagOf(app), ...(isRoot ? [versionFlagOf(app)] : [])],
    call.env,
  );
  try {
    return { flags, args: readFlags(words, flags, command.shortOptions ?? false) };
  } catch (error) {
    if (error instanceof UrfaveUsageError)
      call.out.push(
        `Incorrect Usage: ${error.message}\n\n${isRoot ? help() : formatCommandHelp(app, path, command, false)}`,
      );
    throw error;
  }
}

/** Handles `help`, with or without the name of a subcommand. */
function showHelp({ app, call, path, command }: CommandScope, words: readonly string[], own: () => string): void {
  const [name] = words;
  const topic =
    name === undefined ? undefined : [...(command.commands ?? []), helpCommand].find((each) => isNamed(each, name));
  if (name !== undefined && !topic) throw noTopic(name);
  call.out.push(topic ? formatCommandHelp(app, `${path} ${topic.name}`, topic, true) : own());
}

function rejectUnsimulated(
  { spec, unsimulated }: UrfaveApp,
  { call, path }: CommandScope,
  word: string | undefined,
): void {
  const usage = `${path} ${word}`.slice(spec.name.length + 1);
  if (unsimulated?.includes(usage)) throw new UrfaveExitError('', reportUnsimulated(call, usage));
}

function* runCommand(app: UrfaveApp, scope: CommandScope, words: readonly string[]): ShellProgram<void> {
  const { call, path, command, global } = scope;
  const { commands = [] } = command;
  const help = (): string => formatCommandHelp(app.spec, path, command, commands.length === 0);
  const { flags, args } = parseCommandFlags(scope, words, help);
  const [first] = args;
  if (flags.bool('help')) return void call.out.push(help());
  if (first !== undefined && isNamed(helpCommand, first)) return showHelp(scope, args.slice(1), help);

  const subcommand = commands.find((each) => first !== undefined && isNamed(each, first));
  if (subcommand)
    return yield* runCommand(app, { ...scope, path: `${path} ${subcommand.name}`, command: subcommand }, args.slice(1));

  const action = app.actions[path.slice(app.spec.name.length + 1)];
  for (const word of action ? words.slice(0, words.length - args.length) : [first])
    rejectUnsimulated(app, scope, word?.replace(/=.*/s, ''));
  if (!action) return showHelp(scope, args, help);

  const program = action({
    call,
    global,
    flags,
    args,
    showHelp: () => call.out.push(formatCommandHelp(app.spec, path, command, false)),
  });
  if (program) yield* program;
}

function* runApp(app: UrfaveApp, call: CommandCall): ShellProgram<void> {
  const { spec } = app;
  const help = (): string => formatAppHelp(spec);
  const scope: CommandScope = { app: spec, call, path: spec.name, command: spec, global: new UrfaveFlagValues([], {}) };
  const { flags: global, args } = parseCommandFlags(scope, call.args, help, true);
  const [first] = args;
  if (global.bool('help')) return void call.out.push(help());
  if (global.bool('version')) return void call.out.push(`${spec.name} version ${spec.version}\n`);

  app.before?.({ call, global, args });
  if (first === undefined || isNamed(helpCommand, first)) return showHelp(scope, args.slice(1), help);

  const command = spec.commands?.find((each) => isNamed(each, first));
  rejectUnsimulated(app, scope, first);
  if (!command) throw noTopic(first);

  yield* runCommand(app, { ...scope, path: `${spec.name} ${command.name}`, command, global }, args.slice(1));
}

export function* runUrfaveApp(app: UrfaveApp, call: CommandCall): ShellProgram<number> {
  try {
    yield* runApp(app, call);
    return 0;
  } catch (error) {
    if (error instanceof UrfaveExitError) {
      if (error.message) call.err.push(`${error.message}\n`);
      return error.status;
    }
    if (!(error instanceof UrfaveCommandError || error instanceof UrfaveUsageError)) throw error;
    app.fail(call, error.message);
    return 1;
  }
}
