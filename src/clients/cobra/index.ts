// Runs a cobra program: resolves the subcommand, parses its flags and calls its action with the remaining arguments.

import { errorMessage } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import type { CommandCall, ShellWait, ShellWaitResult } from '#linux/shell/index.ts';
import { type ParsedFlags, type ParsedKubectlArguments, parseFlags } from '../kubectl/grammar/parse.ts';
import { checkRequiredFlags } from '../kubectl/grammar/required.ts';
import { suggestionsFor } from '../kubectl/grammar/suggest.ts';
import { commandNameOf, findCommand, flagsFor, subcommandsOf } from './grammar.ts';
import { type CobraManual, formatCobraHelp, formatCobraUsage } from './help.ts';

export type { ParsedFlags } from '../kubectl/grammar/parse.ts';

/** A command error and the resulting exit status. */
export class CobraError extends Error {
  constructor(
    message: string,
    readonly status = 1,
  ) {
    super(message);
  }
}

/** The message is the lab's notice, which is printed as it is. */
export class CobraLimitError extends CobraError {}

/** A command-line parsing error. `path` is the resolved command, if any. */
class CobraUsageError extends CobraError {
  constructor(
    message: string,
    readonly path?: string,
  ) {
    super(message);
  }
}

/** An invocation of a program: its arguments and output streams. */
export interface CobraInvocation {
  args: readonly string[];
  out: { push(text: string): void };
  err: { push(text: string): void };
}

/**
 * `From` is the invocation type, a shell call by default. `Waits` and `Answers` are the values that the action's
 * generator yields to and receives from its driver.
 */
export interface CobraContext<
  From extends CobraInvocation = CommandCall,
  Waits = ShellWait,
  Responses = ShellWaitResult,
> {
  app: CobraApp<From, Waits, Responses>;
  call: From;
  /** The command path, such as `init phase certs`. */
  path: string;
  flags: ParsedFlags;
  args: readonly string[];
}

/** Most actions finish synchronously. Those that wait are generators. */
export type CobraAction<From extends CobraInvocation = CommandCall, Waits = ShellWait, Responses = ShellWaitResult> = (
  context: CobraContext<From, Waits, Responses>,
) => Generator<Waits, void, Responses> | void;

export interface CobraApp<From extends CobraInvocation = CommandCall, Waits = ShellWait, Responses = ShellWaitResult>
  extends CobraManual {
  /** The version of a program that is simulated in several versions. */
  version?: string;
  /** Keyed by command path. A command without an action prints its help. */
  actions: Readonly<Record<string, CobraAction<From, Waits, Responses>>>;
  /**
   * The maximum number of positional arguments per command, 0 if it is not listed. If this is absent, commands validate
   * their arguments themselves.
   */
  words?: Readonly<Record<string, number>>;
  /** The required flags, by command path. */
  required?: Readonly<Record<string, readonly string[]>>;
  /** Prints an error, replacing cobra's default error output. */
  fail?(call: From, message: string): void;
  /** Suppresses the usage after a flag error (cobra's SilenceUsage). */
  silencesUsage?: boolean;
  /** Real flags that would change the result, but are not simulated. A command that has one does not run. */
  unsimulatedFlags?: readonly string[];
}

/** Resolves the command and parses its flags. */
export function parseCobraCommand(
  app: Pick<CobraApp, 'name' | 'facts' | 'takesPrefixes' | 'takesUnderscores'>,
  words: readonly string[],
): ParsedKubectlArguments & { path: string } {
  const { path, args, unknown } = findCommand(app, words);
  if (path === '' && unknown !== undefined) {
    throw new CobraUsageError(
      `unknown command ${goQuote(unknown)} for ${goQuote(app.name)}${suggestionsFor(unknown, subcommandsOf(app.facts, '').map(commandNameOf))}`,
    );
  }
  try {
    return { path, ...parseFlags(args, flagsFor(app, path)) };
  } catch (error) {
    throw new CobraUsageError(errorMessage(error), path);
  }
}

function validateArgsAndFlags(
  { name, words, required }: Pick<CobraApp, 'name' | 'words' | 'required'>,
  { path, flags, args }: Pick<CobraContext, 'path' | 'flags' | 'args'>,
): void {
  const maxArgs = words ? (words[path] ?? 0) : args.length;
  if (args.length > maxArgs)
    throw new CobraError(
      maxArgs === 0
        ? `unknown command ${goQuote(args[0] as string)} for ${goQuote(`${name} ${path}`)}`
        : `accepts at most ${maxArgs} arg(s), received ${args.length}`,
    );
  const missing = checkRequiredFlags(required?.[path] ?? [], flags);
  if (missing) throw new CobraError(missing);
}

/** The built-in `help` command. */
function help({ app, call, args }: { app: CobraManual; call: CobraInvocation; args: readonly string[] }): void {
  const { path, unknown } = findCommand(app, args);
  if (path !== '' || unknown === undefined) call.out.push(formatCobraHelp(app, path));
  else
    call.err.push(
      `Unknown help topic [${args.map((word) => `\`${word}\``).join(' ')}]\n${formatCobraUsage(app, path, false)}`,
    );
}

function* runCommand<From extends CobraInvocation, Waits, Responses>(
  app: CobraApp<From, Waits, Responses>,
  call: From,
): Generator<Waits, void, Responses> {
  const { path, flags, args, notices, help: wantsHelp } = parseCobraCommand(app, call.args);
  for (const notice of notices) call.err.push(`${notice}\n`);

  const context = { app, call, path, flags, args };
  const action = path === 'help' ? help : app.actions[path];
  if (wantsHelp || !action) return void call.out.push(formatCobraHelp(app, path));

  if (action !== help) validateArgsAndFlags(app, context);
  const unsimulated = app.unsimulatedFlags?.find((name) => flags.has(name) && flags.changed(name));
  if (unsimulated) throw new CobraLimitError(formatLimitNotice(`"${app.name} --${unsimulated}"`));

  const generator = action(context);
  if (generator) yield* generator;
}

/** Prints cobra's default error message and usage hint. */
function printError(
  app: CobraManual & Pick<CobraApp, 'silencesUsage'>,
  call: CobraInvocation,
  error: CobraError,
): void {
  if (error.message) call.err.push(`Error: ${error.message}\n`);
  if (!(error instanceof CobraUsageError)) return;
  if (error.path === undefined) return void call.err.push(`Run '${app.name} --help' for usage.\n`);
  if (app.silencesUsage) return;
  call.out.push(formatCobraUsage(app, error.path));
  call.err.push('\n');
}

export function* runCobraApp<From extends CobraInvocation, Waits, Responses>(
  app: CobraApp<From, Waits, Responses>,
  call: From,
): Generator<Waits, number, Responses> {
  try {
    yield* runCommand(app, call);
    return 0;
  } catch (error) {
    if (!(error instanceof CobraError)) throw error;
    if (error instanceof CobraLimitError) call.err.push(error.message);
    else if (app.fail) app.fail(call, error.message);
    else printError(app, call, error);
    return error.status;
  }
}
