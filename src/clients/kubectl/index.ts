// The entry point of kubectl: parses the command line, runs the command and reports errors.

import { ApiError } from '#kubernetes/apimachinery/status.ts';
import type { ObjectTarget } from '#lib/effects.ts';
import { errorMessage } from '#lib/errors.ts';
import { toJson } from '#lib/go/json.ts';
import type { ProgramWait } from '#lib/sim/index.ts';
import { explainMissingKubectlPlugin } from '#lib/unsimulated/index.ts';
import type { KubectlCall, KubectlEnvironment, KubectlVerb, Program } from './call.ts';
import { CommandError, explainFailure, FatalLog, UnknownCommand } from './errors.ts';
import { createFactory } from './factory.ts';
import { commandPath, type KubectlCommandFact } from './grammar/commands.ts';
import type { ResolvedKubectlCommand } from './grammar/find.ts';
import { invalidArgument, type ParsedKubectlArguments, parseFlags } from './grammar/parse.ts';
import { checkRequiredFlags, requiredFlags } from './grammar/required.ts';
import { runGroup } from './help/groups.ts';
import { helpText } from './help/index.ts';
import { describeInvocation } from './invocation.ts';
import { checkKubeconfigSelection } from './kubeconfig/checkSelection.ts';
import { withLimitNotices } from './limitNotices.ts';
import { logLine } from './log.ts';
import { findCommandPlugin, findSubcommandPlugin, runPlugin } from './plugins.ts';
import { type CommandWithPreferences, findCommandWithPreferences } from './preferences/apply.ts';
import { dryRunDeprecationWarning } from './printers/index.ts';
import { startProfile } from './profiling.ts';
import { get } from './verbs/get/index.ts';
import { verbFor } from './verbs/index.ts';

/** `get` is the most common command, so it is available without loading the others. */
const verbOf = (command: string): KubectlVerb | undefined => (command === get.command ? get : verbFor(command));

export type { KubectlEnvironment, KubectlFileSystem } from './environment.ts';
export { runRemoteSession } from './verbs/exec/remote.ts';

/**
 * Runs `kubectl` with the given arguments and returns the exit status. The caller must drive the returned generator.
 */
export const run = (argv: readonly string[], environment: KubectlEnvironment): Program<number> =>
  withLimitNotices(environment, (withNotices) => runAndLog(argv, withNotices));

function* runAndLog(argv: readonly string[], environment: KubectlEnvironment): Program<number> {
  const { effects } = environment;
  const manifests: ObjectTarget[] = [];
  let command: ResolvedKubectlCommand | undefined;
  if (effects) environment.noteManifest = (target) => void manifests.push(target);
  const status = yield* runAndReportErrors(argv, environment, (found) => {
    command = found;
  });
  if (command) effects?.addKubectl(describeInvocation(command, manifests, status, environment));
  return status;
}

function* runAndReportErrors(
  argv: readonly string[],
  environment: KubectlEnvironment,
  onFound: (found: ResolvedKubectlCommand) => void,
): Program<number> {
  let failureStatus = 1;
  try {
    const preferred = findUnlessPlugin(argv, environment);
    if ('for' in preferred) return yield* runPlugin(preferred);
    const plugin = findSubcommandPlugin(argv, preferred.found, environment);
    if (plugin) return yield* runPlugin(plugin);
    onFound(preferred.found);
    failureStatus = verbOf(preferred.found.command.command)?.failureStatus ?? 1;
    return yield* runCommand(preferred, environment);
  } catch (thrown) {
    if (thrown instanceof FatalLog) {
      environment.stderr(logLine('F', environment.now(), thrown.where, thrown.message));
      return 1;
    }
    if (thrown instanceof UnknownCommand) environment.noteLimit?.(explainMissingKubectlPlugin(argv[0] ?? ''));
    const { text, code } = explainFailure(thrown);
    environment.stderr(text);
    return code === 1 ? failureStatus : code;
  }
}

/** Finds the built-in command, or else the plugin that handles the arguments. */
function findUnlessPlugin(
  argv: readonly string[],
  environment: KubectlEnvironment,
): CommandWithPreferences | ProgramWait {
  try {
    return findCommandWithPreferences(argv, environment);
  } catch (error) {
    const plugin = error instanceof UnknownCommand ? findCommandPlugin(argv, environment) : undefined;
    if (!plugin) throw error;
    return plugin;
  }
}

/**
 * Parses the flags and runs the command in Cobra's order: flag errors take precedence over --help, and required flags
 * are checked before the command's own validation.
 */
function* runCommand({ found, options }: CommandWithPreferences, environment: KubectlEnvironment): Program<number> {
  const { command } = found;
  // The completion commands parse their arguments themselves.
  const parsed = command.command.startsWith('__complete')
    ? parseFlags(['--', ...found.args], found.flags)
    : parseCommandFlags(found);
  applyKubercDefaults(parsed, options);
  for (const notice of parsed.notices) environment.stderr(`${notice}\n`);
  if (parsed.help) {
    environment.stdout(helpText(command, found.flags));
    return 0;
  }

  const hint = dryRunDeprecationWarning(parsed.flags);
  if (hint)
    parsed.flags.onFirstRead('dry-run', () =>
      environment.stderr(logLine('W', environment.now(), hint.where, hint.text)),
    );

  const call = createCall(command, parsed, environment);
  const writeProfile = startProfile(call);
  const missing = checkRequiredFlags(requiredFlags(command.command), parsed.flags);
  if (missing) throw new CommandError(missing);

  try {
    const status = yield* runVerb(command, call);
    yield* printDelayedLog(call);
    if (status === 0) writeProfile();
    failOnWarnings(call);
    return status;
  } catch (error) {
    const failsAt = environment.now() + call.factory.waited;
    yield* printDelayedLog(call);
    if (call.factory.waited > 0) yield { for: 'instant', at: failsAt };
    if (call.flags.int('v') >= 4) environment.stderr(formatServerResponses(error, environment.now()));
    throw error;
  }
}

function* printDelayedLog({ factory, environment }: KubectlCall): Program<void> {
  for (const { at, text } of factory.delayedLog.splice(0)) {
    yield { for: 'instant', at };
    environment.stderr(text);
  }
}

/** Formats the Status objects behind a failure, as -v logs them. */
const formatServerResponses = (error: unknown, at: number): string =>
  (error instanceof AggregateError ? error.errors : [error])
    .filter((each) => each instanceof ApiError)
    .map((each) =>
      logLine('I', at, 'helpers.go:246', `server response object: %s[${toJson(each.status, false, '  ')}]`),
    )
    .join('');

/** Throws if --warnings-as-errors is set and the server sent warnings. */
function failOnWarnings({ flags, factory }: KubectlCall): void {
  const count = flags.bool('warnings-as-errors') ? factory.warningCount() : 0;
  if (count > 0) throw new CommandError(count === 1 ? '1 warning received' : `${count} warnings received`);
}

/** Applies the kuberc defaults of flags that the user did not set. */
function applyKubercDefaults({ flags }: ParsedKubectlArguments, options: CommandWithPreferences['options']): void {
  for (const { flag, text, failure } of options) {
    try {
      flags.assign(flag, text);
    } catch (error) {
      throw failure(invalidArgument(flag, text, error));
    }
  }
}

function parseCommandFlags(found: ResolvedKubectlCommand): ParsedKubectlArguments {
  try {
    return parseFlags(found.args, found.flags);
  } catch (error) {
    throw new CommandError(`${errorMessage(error)}\n${usageHintFor(commandPath(found.command))}`);
  }
}

/** Returns the hint printed after a flag error. Two commands use different wording. */
function usageHintFor(path: string): string {
  if (path === 'kubectl diff') return `See '${path} -h' for help and examples`;
  return path === 'kubectl options' ? `Run '${path}' without flags.` : `See '${path} --help' for usage.`;
}

function createCall(
  command: KubectlCommandFact,
  parsed: ParsedKubectlArguments,
  environment: KubectlEnvironment,
): KubectlCall {
  return {
    command: command.command,
    args: parsed.args,
    argsLenAtDash: parsed.argsLenAtDash,
    flags: parsed.flags,
    environment,
    factory: createFactory(parsed.flags, environment),
    print: (text) => environment.stdout(text.endsWith('\n') ? text : `${text}\n`),
    printError: (text) => environment.stderr(text.endsWith('\n') ? text : `${text}\n`),
  };
}

function* runVerb(command: KubectlCommandFact, call: KubectlCall): Program<number> {
  const verb = verbOf(command.command);
  if (!verb) {
    if (command.subcommands.length > 0 || command.command === '') return runGroup(command, call);
    throw new CommandError(`kubectl ${command.command} is not implemented yet`);
  }
  checkKubeconfigSelection(call, verb);
  const result = verb.run(call);
  return typeof result === 'number' ? result : yield* result;
}
