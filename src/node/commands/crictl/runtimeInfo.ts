// crictl commands for the runtime and its settings: version, info, runtime-config, update and completion.
import { getOwn } from '#lib/json.ts';
import { machineOf } from '../commandEnvironment.ts';
import { dockerVersionOf } from '../docker.ts';
import { writeLogrusLine } from '../logrus.ts';
import { type UrfaveAction, UrfaveCommandError } from '../urfave/index.ts';
import spec from './commands.json' with { type: 'json' };
import { connectStreamingRuntime, getRuntimeService } from './connect.ts';
import { requireId } from './containers.ts';
import { callRuntime, withErrorContext } from './errors.ts';
import { formatCrictlTable, printStatuses } from './print.ts';

export const version: UrfaveAction = (context) => {
  if (context.args.length > 0) return context.showHelp();
  const { runtime, isDocker } = connectStreamingRuntime(context);
  const docker = isDocker && { runtimeName: 'docker', runtimeVersion: dockerVersionOf(machineOf(context.call)) };
  const { version: own, runtimeName, runtimeVersion, runtimeApiVersion } = { ...runtime.version(), ...docker };
  context.call.out.push(
    `Version:  ${own}\nRuntimeName:  ${runtimeName}\nRuntimeVersion:  ${runtimeVersion}\nRuntimeApiVersion:  ${runtimeApiVersion}\n`,
  );
};

export const info: UrfaveAction = (context) => {
  if (context.args.length > 0) return context.showHelp();
  const { status, info: more, runtimeHandlers, features } = getRuntimeService(context).status();
  // Even with --quiet, the response's own fields are printed.
  withErrorContext('getting status of runtime', () =>
    printStatuses(context, [{ status: { ...status }, info: more, always: { runtimeHandlers, features } }]),
  );
};

export const runtimeConfig: UrfaveAction = (context) => {
  const { linux } = withErrorContext('get runtime client', () => getRuntimeService(context)).runtimeConfig();
  context.call.out.push(formatCrictlTable([['cgroup driver:', linux.cgroupDriver]], 10));
};

/** Maps flags to CRI resource fields. */
const resources = {
  'cpu-quota': 'cpuQuota',
  'cpu-share': 'cpuShares',
  memory: 'memory',
  'oom-score-adj': 'oomScoreAdj',
} as const;

export const update: UrfaveAction = (context) => {
  const { call, flags, args } = context;
  requireId(context);
  const runtime = getRuntimeService(context);
  const wanted = Object.fromEntries(
    Object.entries(resources).flatMap(([flag, name]) => (flags.int(flag) ? [[name, flags.int(flag)]] : [])),
  );
  for (const id of args) {
    withErrorContext(`updating container resources for ${JSON.stringify(id)}`, () =>
      callRuntime(call, 'UpdateContainerResources from runtime service failed', { containerID: id }, () =>
        runtime.updateContainerResources(id, wanted),
      ),
    );
    call.out.push(`${id}\n`);
  }
};

export const updateRuntimeConfig: UrfaveAction = (context) => {
  if (context.args.length > 0 || !context.flags.isSet('pod-cidr')) return context.showHelp();
  getRuntimeService(context);
  writeLogrusLine(context.call, 'info', 'Runtime config successfully updated');
};

const commands: { name: string; aliases?: string[]; usage: string }[] = [
  ...spec.commands,
  { name: 'help', aliases: ['h'], usage: 'Shows a list of commands or help for one command' },
];
const options = [...spec.flags.map(([, text = '']) => text.replace(/[ ,\t].*/s, '')), '--help', '--version'];

const bash = (): string => `_crictl()
{
    local cur prev opts
    COMPREPLY=()
    cur="\${COMP_WORDS[COMP_CWORD]}"
    opts="${[...commands.flatMap(({ name, aliases = [] }) => [name, ...aliases]), ...options].join('\n')}"
    COMPREPLY=( $(compgen -W "\${opts}" -- \${cur}) )
    return 0
}

complete -F _crictl crictl`;

const zsh = (): string => `#compdef crictl

_crictl() {
  local -a cmds
  cmds=('${commands.flatMap(({ name, aliases = [], usage }) => [name, ...aliases].map((each) => `${each}:${usage}`)).join("' '")}')
  _describe 'commands' cmds

  local -a opts
  opts=('${options.join("' '")}')
  _describe 'global options' opts

  return
}

compdef _crictl crictl`;

const fish = (): string =>
  [
    '# crictl fish shell completion\n',
    ...commands.map(
      ({ name, aliases = [], usage }) =>
        `complete -x -c crictl -n '__fish_use_subcommand' -a '${[name, ...aliases].join(' ')}' -d '${usage.replaceAll("'", "\\'")}'`,
    ),
    ...options.map((option) => `complete -c crictl -n '__fish_use_subcommand' -f -l ${option.slice(2)}`),
  ].join('\n');

const shells: Readonly<Record<string, () => string>> = { bash, fish, zsh };

export const completion: UrfaveAction = (context) => {
  const [shell = 'bash', ...rest] = context.args;
  if (rest.length > 0) return context.showHelp();
  const script = getOwn(shells, shell);
  if (!script) throw new UrfaveCommandError('only bash, zsh or fish are supported');
  context.call.out.push(`${script()}\n`);
};
