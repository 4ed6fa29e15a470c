// Reads etcdctl's ETCDCTL_* environment variables into flags, and writes its log lines.

import type { CommandCall } from '#linux/shell/index.ts';
import { baselineRelease } from '#releases/index.ts';
import { type CommandFact, inheritedFlagsOf, toFlagDefinition } from '../cobra/grammar.ts';
import { type CobraAction, type CobraContext, CobraError, type ParsedFlags } from '../cobra/index.ts';
import type { FlagDefinition } from '../kubectl/grammar/flagTypes.ts';

export const clientVersionOf = ({ app }: Pick<CobraContext, 'app'>): string =>
  app.version ?? baselineRelease.tools.etcd.version;

/** The major and minor version, which is also that of the API and the storage. */
export const toMinorVersion = (version: string): string => version.replace(/\.\d+$/, '');

export const printVersion: CobraAction = (context) => {
  const version = clientVersionOf(context);
  context.call.out.push(`${context.app.name} version: ${version}\nAPI version: ${toMinorVersion(version)}\n`);
};

/** Writes a log line in zap's JSON format; `fields` follow the message. */
export function log(
  { err, shell }: Pick<CommandCall, 'err' | 'shell'>,
  level: string,
  { logger, caller, msg, ...fields }: { logger?: string; caller: string; msg: string; [name: string]: unknown },
): void {
  const ts = `${new Date(shell.machine.now()).toISOString().slice(0, -1)}${String(shell.pid % 1000).padStart(3, '0')}Z`;
  err.push(`${JSON.stringify({ level, ts, ...(logger === undefined ? {} : { logger }), caller, msg, ...fields })}\n`);
}

const etcdModule = 'go.etcd.io/etcd';
const command = `${etcdModule}/etcdctl/v3/ctlv3/command`;
const cobra = 'github.com/spf13/cobra';

/** The additional stack frames of each upstream function that creates a client. */
const clientFrames: Readonly<Record<string, readonly string[]>> = {
  clientConfigFromCmd: [],
  mustClientFromCmd: ['mustClientFromCmd global.go:154'],
  mustClientCfgFromCmd: ['mustClientCfgFromCmd global.go:144'],
};

interface CommandFactWithCallSite extends CommandFact {
  /** The upstream function that the command calls to get a client, and the call site. */
  asks?: readonly string[];
}

/** Builds the Go stack trace that a fatal log line includes. */
function formatStackTrace({ asks: [method = '', caller = ''] = [] }: CommandFactWithCallSite, version: string): string {
  const frames = ['clientConfigFromCmd global.go:105', ...(clientFrames[method] ?? []), caller].map((frame) =>
    frame.split(' '),
  );
  return [
    [`${etcdModule}/pkg/v3/flags.verifyEnv`, `${etcdModule}/pkg/v3@v${version}/flags/flag.go:86`],
    [`${etcdModule}/pkg/v3/flags.SetPflagsFromEnv`, `${etcdModule}/pkg/v3@v${version}/flags/flag.go:64`],
    ...frames.map(([name, location]) => [
      `${command}.${name}`,
      `${etcdModule}/etcdctl/v3@v${version}/ctlv3/command/${location}`,
    ]),
    [`${cobra}.(*Command).execute`, `${cobra}@v1.10.2/command.go:1019`],
    [`${cobra}.(*Command).ExecuteC`, `${cobra}@v1.10.2/command.go:1148`],
    [`${cobra}.(*Command).Execute`, `${cobra}@v1.10.2/command.go:1071`],
    [`${etcdModule}/etcdctl/v3/ctlv3.Start`, `${etcdModule}/etcdctl/v3@v${version}/ctlv3/ctl.go:112`],
    [`${etcdModule}/etcdctl/v3/ctlv3.MustStart`, `${etcdModule}/etcdctl/v3@v${version}/ctlv3/ctl.go:116`],
    ['main.main', `${etcdModule}/etcdctl/v3@v${version}/main.go:23`],
    ['runtime.main', 'runtime/proc.go:290'],
  ]
    .map(([name, location]) => `${name}\n\t${location}`)
    .join('\n');
}

const prefix = 'ETCDCTL_';
const variableOf = (flag: string): string => prefix + flag.toUpperCase().replaceAll('-', '_');

/** Sets a flag, silently ignoring an invalid value. */
function trySetFlag(flags: ParsedFlags, flag: FlagDefinition, text: string): void {
  try {
    flags.assign(flag, text);
  } catch {}
}

/**
 * Sets flags from ETCDCTL_* variables. Warns about unknown variables, and fails if the same flag is also on the command
 * line.
 */
export function readEnvironment({ app, call, path, flags }: CobraContext): void {
  const { facts } = app;
  const known = new Map(inheritedFlagsOf(facts, path).map((flag) => [variableOf(flag.name), toFlagDefinition(flag)]));
  for (const [variable, text] of Object.entries(call.env)) {
    const flag = known.get(variable);
    if (flag && flags.changed(flag.name)) {
      const msg =
        'conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag))';
      log(call, 'fatal', {
        caller: 'flags/flag.go:86',
        msg,
        'environment-variable': variable,
        stacktrace: formatStackTrace(facts.commands[path] as CommandFactWithCallSite, clientVersionOf({ app })),
      });
      throw new CobraError('');
    }
    if (flag && text !== '') trySetFlag(flags, flag, text);
    else if (variable.startsWith(prefix))
      log(call, 'warn', {
        caller: 'flags/flag.go:94',
        msg: 'unrecognized environment variable',
        'environment-variable': `${variable}=${text}`,
      });
  }
}
