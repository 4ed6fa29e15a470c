// The entry point of the `helm` CLI. Charts, values and templates need no cluster; release commands connect to it the
// same way kubectl does.

import { getOwn } from '#lib/json.ts';
import type { Program, Wait, WaitResult } from '#lib/sim/index.ts';
import { synopsisOf } from '../cobra/help.ts';
import {
  type CobraAction,
  type CobraApp,
  type CobraContext,
  CobraError,
  type CobraInvocation,
  runCobraApp,
} from '../cobra/index.ts';
import type { KubectlEnvironment } from '../kubectl/index.ts';
import { withLimitNotices } from '../kubectl/limitNotices.ts';
import type { HelmCommand } from './call.ts';
import { commands } from './commands/index.ts';
import { runHelmCompletion } from './completion/index.ts';
import { wrapHelmError } from './errors.ts';
import facts from './helm.json' with { type: 'json' };
import { readHelmSettings, withEnvironmentDefaults } from './settings.ts';

interface HelmCaller extends CobraInvocation {
  environment: KubectlEnvironment;
}

type HelmContext = CobraContext<HelmCaller, Wait, WaitResult>;

const formatArgumentCount = (count: number): string => `${count} argument${count === 1 ? '' : 's'}`;

function describeArgumentCount(args: readonly string[], least: number, most: number): string {
  if (most === 0) return 'accepts no arguments';
  if (least === most) return `requires ${formatArgumentCount(most)}`;
  if (args.length < least) return `requires at least ${formatArgumentCount(least)}`;
  return `accepts at most ${formatArgumentCount(most)}`;
}

/** Throws a usage error if the command received too few or too many arguments. */
function checkArgumentCount({ takes: { least, most }, path }: HelmCommand, { app, args }: HelmContext): void {
  if (args.length >= least && args.length <= most) return;
  const requested = describeArgumentCount(args, least, most);
  throw new CobraError(`"helm ${path}" ${requested}\n\nUsage:  ${synopsisOf(app, path)}`);
}

const actionOf = (command: HelmCommand): CobraAction<HelmCaller, Wait, WaitResult> =>
  function* (context) {
    checkArgumentCount(command, context);
    const { call, path, args, flags } = context;
    const { environment } = call;
    const settings = readHelmSettings(flags, environment);
    try {
      const program = command.run({
        path,
        args,
        flags,
        environment,
        settings,
        print: (text) => environment.stdout(text),
        printError: (text) => environment.stderr(text),
      });
      if (program) yield* program;
    } catch (thrown) {
      throw thrown instanceof CobraError ? thrown : wrapHelmError('', thrown);
    }
  };

const createHelmApp = (environment: KubectlEnvironment): CobraApp<HelmCaller, Wait, WaitResult> => ({
  name: 'helm',
  facts: { ...facts, flags: withEnvironmentDefaults(environment, facts.flags) },
  silencesUsage: true,
  describe: (path) => getOwn<{ long?: string; short: string }>(facts.commands, path)?.long?.trimEnd() ?? '',
  actions: Object.fromEntries(commands.map((command) => [command.path, actionOf(command)])),
});

/** Runs `helm` with the given arguments and returns the exit status. The caller must drive the returned generator. */
export const run = (argv: readonly string[], environment: KubectlEnvironment): Program<number> =>
  withLimitNotices(environment, (withNotices) => runHelm(argv, withNotices));

function* runHelm(argv: readonly string[], environment: KubectlEnvironment): Program<number> {
  if (argv[0]?.startsWith('__complete')) return runHelmCompletion(createHelmApp(environment).facts, environment, argv);
  return yield* runCobraApp(createHelmApp(environment), {
    args: argv,
    environment,
    out: { push: (text) => environment.stdout(text) },
    err: { push: (text) => environment.stderr(text) },
  });
}
