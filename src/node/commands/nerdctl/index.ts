// nerdctl: a Docker-compatible CLI for containerd. Kubernetes containers are in the namespace k8s.io.

import { getOwn } from '#lib/json.ts';
import { type CommandCall, reportUnsimulated, type ShellCommand, type ShellProgram } from '#linux/shell/index.ts';
import { compileOptionSpecs, OptionError, parseToolOptions, type ToolOptions } from '#linux/shell/tools/options.ts';
import { CriError } from '../../runtime/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { containerdSocketPath, dialRuntimeSocket } from '../containerdClient.ts';
import { writeLogrusLine } from '../logrus.ts';
import { UrfaveCommandError, UrfaveExitError } from '../urfave/index.ts';
import { exec, formatNerdctlTable, inspect, kill, logs, ps, rm, stop } from './containers.ts';
import type { NerdctlSubcommand } from './context.ts';
import { images, pull, rmi, tag } from './images.ts';

const clientVersion = 'v2.2.0';

const version: NerdctlSubcommand = {
  run({ call, runtime }) {
    const { runtimeVersion } = runtime.runtime.version();
    call.out.push(
      `Client:\n Version:\t${clientVersion}\n OS/Arch:\tlinux/${machineOf(call).host.facts.architecture}\n\nServer:\n containerd:\n  Version:\t${runtimeVersion}\n`,
    );
  },
};

const namespaces: NerdctlSubcommand = {
  options: ['q|quiet'],
  run({ call, options }) {
    const { host } = machineOf(call);
    const names = ['k8s.io', ...Object.keys(host.namespaces ?? {})].sort();
    const count = (name: string): string =>
      String((name === 'k8s.io' ? host.images : (host.namespaces?.[name] ?? [])).length);
    call.out.push(
      options.has('q')
        ? names.map((name) => `${name}\n`).join('')
        : formatNerdctlTable([['NAME', 'IMAGES'], ...names.map((name) => [name, count(name)])]),
    );
  },
};

const verbs: Readonly<Record<string, NerdctlSubcommand>> = {
  exec,
  images,
  inspect,
  kill,
  logs,
  'namespace ls': namespaces,
  ps,
  pull,
  rm,
  rmi,
  stop,
  tag,
  version,
};

/** Maps grouped commands and aliases to subcommands. */
const aliases: Readonly<Record<string, string>> = {
  'container ls': 'ps',
  'container ps': 'ps',
  'image ls': 'images',
  'image rm': 'rmi',
  'image pull': 'pull',
  'ns ls': 'namespace ls',
  'namespace list': 'namespace ls',
};

const global = compileOptionSpecs(['n|namespace=', 'a|address|H|host=', 'debug', 'h|help', 'v|version']);

/** Rewords a getopt error as the pflag library reports it. */
const toPflagError = (text: string): string =>
  text
    .replace(/^unrecognized option '(.*)'$/, 'unknown flag: $1')
    .replace(/^invalid option -- '(.)'$/, "unknown shorthand flag: '$1' in -$1");

function parseOptions(
  args: readonly string[],
  known: ReturnType<typeof compileOptionSpecs>,
  inOrder = false,
): ToolOptions {
  try {
    return parseToolOptions(args, known, inOrder);
  } catch (error) {
    throw error instanceof OptionError ? new UrfaveCommandError(toPflagError(error.message)) : error;
  }
}

const usage = `nerdctl is a command line interface for containerd\n\nUsage: nerdctl [flags]\n\nCommands:\n${Object.keys(
  verbs,
)
  .map((name) => `  ${name}\n`)
  .join(
    '',
  )}\nFlags:\n  -a, --address string     containerd address (default "/run/containerd/containerd.sock")\n  -n, --namespace string   containerd namespace, such as "moby", "k8s.io" (default "default")\n`;

const managementCommands = ['builder', 'compose', 'container', 'image', 'namespace', 'network', 'system', 'volume'];
const otherRealCommands = `${managementCommands.join(' ')} attach build commit cp create diff events exec export history import
  info inspect kill load login logout logs pause port pull push rename restart rm rmi run save start stats stop tag top
  unpause update wait`;

function* runSubcommand(call: CommandCall): ShellProgram<void> {
  const globalOptions = parseOptions(call.args, global, true);
  const [first, second, ...rest] = globalOptions.words;
  if (globalOptions.has('v')) return void call.out.push(`nerdctl version ${clientVersion.slice(1)}\n`);
  if (first === undefined || globalOptions.has('h')) return void call.out.push(usage);

  const pair = `${first} ${second}`;
  const name = getOwn(aliases, pair) ?? (getOwn(verbs, pair) ? pair : first);
  const verb = getOwn(verbs, name);
  if (!verb && otherRealCommands.split(/\s+/).includes(first))
    throw new UrfaveExitError(
      '',
      reportUnsimulated(call, second === undefined || !managementCommands.includes(first) ? first : pair),
    );

  if (!verb) throw new UrfaveCommandError(`unknown subcommand ${JSON.stringify(first)} for "nerdctl"`);
  const options = parseOptions(
    name === first ? globalOptions.words.slice(1) : rest,
    compileOptionSpecs([...(verb.options ?? []), 'namespace=', 'address=']),
    verb.inOrder,
  );
  const path = (options.value('address') ?? globalOptions.value('a') ?? containerdSocketPath).replace(/^unix:\/\//, '');
  const found = dialRuntimeSocket(machineOf(call), path);
  if ('error' in found)
    throw new UrfaveCommandError(`cannot access containerd socket ${JSON.stringify(path)}: ${found.error}`);

  const namespace =
    options.value('namespace') ?? globalOptions.value('n') ?? call.env.CONTAINERD_NAMESPACE ?? 'default';
  const program = verb.run({ call, runtime: found.runtime, namespace, options });
  if (program) yield* program;
}

export const nerdctl: ShellCommand = function* (call) {
  try {
    yield* runSubcommand(call);
    return 0;
  } catch (error) {
    if (error instanceof UrfaveExitError) return error.status;
    if (!(error instanceof UrfaveCommandError || error instanceof CriError)) throw error;
    writeLogrusLine(call, 'fatal', error.message);
    return 1;
  }
};
