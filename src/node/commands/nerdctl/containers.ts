// nerdctl ps, inspect, exec, logs, stop, kill and rm.

import { alignRows } from '#lib/go/tabwriter.ts';
import { parseContainerLog, readFile } from '#linux/host/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import {
  type ContainerdContainer,
  containerStartTimeOf,
  execInRuntimeContainer,
  removeContainerOrSandbox,
  stopContainerOrSandbox,
} from '../containerdClient.ts';
import { humanDuration } from '../goUnits.ts';
import { UrfaveCommandError } from '../urfave/index.ts';
import {
  findNerdctlContainer,
  listNerdctlContainers,
  type NerdctlContext,
  type NerdctlSubcommand,
  nerdctlNameOf,
} from './context.ts';

export function formatNerdctlTable(rows: readonly (readonly string[])[]): string {
  return alignRows(rows, { minwidth: 4, tabwidth: 8, padding: 4 });
}

function statusOf({ call }: NerdctlContext, { container, isRunning }: ContainerdContainer): string {
  if (isRunning) return 'Up';
  const exit = container?.run.exit;
  return `Exited (${exit?.code ?? 0}) ${humanDuration(machineOf(call).now() - (exit?.at ?? 0))} ago`;
}

const truncateCommand = (text: string): string => (text.length > 20 ? `${text.slice(0, 19)}…` : text);

export const ps: NerdctlSubcommand = {
  options: ['a|all', 'q|quiet', 'no-trunc', 'n|last=', 'l|latest'],
  run(context) {
    const { call, options } = context;
    const now = machineOf(call).now();
    const noTrunc = options.has('no-trunc');
    const last = options.has('l') ? 1 : Number(options.value('n') ?? -1);
    const all = listNerdctlContainers(context).sort((a, b) => containerStartTimeOf(b) - containerStartTimeOf(a));
    const chosen = last > 0 ? all.slice(0, last) : all.filter(({ isRunning }) => isRunning || options.has('a'));
    const id = (one: ContainerdContainer): string => (noTrunc ? one.id : one.id.slice(0, 12));
    if (options.has('q')) call.out.push(chosen.map((each) => `${id(each)}\n`).join(''));
    else {
      const rows = chosen.map((each) => {
        const command = (each.container?.run.argv ?? ['/pause']).join(' ');
        return [
          id(each),
          each.image,
          JSON.stringify(noTrunc ? command : truncateCommand(command)),
          `${humanDuration(now - containerStartTimeOf(each))} ago`,
          statusOf(context, each),
          '',
          nerdctlNameOf(each),
        ];
      });
      call.out.push(
        formatNerdctlTable([['CONTAINER ID', 'IMAGE', 'COMMAND', 'CREATED', 'STATUS', 'PORTS', 'NAMES'], ...rows]),
      );
    }
  },
};

/** Prints the commonly used fields of Docker's inspect format. */
export const inspect: NerdctlSubcommand = {
  run(context) {
    const { call, options } = context;
    const shown = options.words.map((word) => {
      const one = findNerdctlContainer(context, word);
      const { run } = one.container ?? {};
      const [path = '/pause', ...args] = run?.argv ?? [];
      const finished = run?.exit && !one.isRunning ? new Date(run.exit.at).toISOString() : '';
      return {
        Id: one.id,
        Created: new Date(containerStartTimeOf(one)).toISOString(),
        Path: path,
        Args: args,
        State: {
          Status: one.isRunning ? 'running' : 'exited',
          Running: one.isRunning,
          ExitCode: one.isRunning ? 0 : (run?.exit?.code ?? 0),
          FinishedAt: finished,
        },
        Image: one.image,
        Name: nerdctlNameOf(one),
        Mounts: (run?.config?.mounts ?? []).map(({ containerPath, hostPath, readonly }) => ({
          Type: 'bind',
          Source: hostPath,
          Destination: containerPath,
          RW: !readonly,
        })),
        Config: {
          Hostname: run?.env.HOSTNAME ?? '',
          Env: Object.entries(run?.env ?? {}).map(([name, value]) => `${name}=${value}`),
        },
      };
    });
    call.out.push(`${JSON.stringify(shown, null, 4)}\n`);
  },
};

/** Builds a subcommand that acts on each named container and then prints its name. */
const perContainerCommand = (
  options: readonly string[],
  run: (context: NerdctlContext, one: ContainerdContainer) => void,
): NerdctlSubcommand => ({
  options,
  run(context) {
    const { call, options: given } = context;
    if (given.words.length === 0) throw new UrfaveCommandError('requires at least 1 arg(s), only received 0');
    for (const word of given.words) {
      run(context, findNerdctlContainer(context, word));
      call.out.push(`${word}\n`);
    }
  },
});

export const stop = perContainerCommand(['t|time=', 's|signal='], (context, one) =>
  stopContainerOrSandbox(context.runtime, one, Number(context.options.value('t') ?? 10)),
);
export const kill = perContainerCommand(['s|signal='], (context, one) =>
  stopContainerOrSandbox(
    context.runtime,
    one,
    /^(SIG)?KILL$|^9$|^$/i.test(context.options.value('s') ?? '') ? 0 : 3600,
  ),
);
export const rm = perContainerCommand(['f|force', 'v|volumes'], (context, one) => {
  if (one.isRunning && !context.options.has('f'))
    throw new UrfaveCommandError(
      `container ${one.id} is in running status. unpause/stop container first or force removal`,
    );
  removeContainerOrSandbox(context.runtime, one);
});

export const exec: NerdctlSubcommand = {
  options: ['i|interactive', 't|tty', 'd|detach', 'w|workdir=', 'e|env=', 'u|user='],
  inOrder: true,
  *run(context) {
    const { call, options, runtime } = context;
    const [name, ...command] = options.words;
    if (!name || command.length === 0)
      throw new UrfaveCommandError(`requires at least 2 arg(s), only received ${options.words.length}`);
    const { container, isRunning, id } = findNerdctlContainer(context, name);
    if (!container || !isRunning) throw new UrfaveCommandError(`no running task found: task ${id} not found`);
    if (options.has('t') && !call.input.terminal) throw new UrfaveCommandError('provided file is not a console');
    yield* execInRuntimeContainer(call, runtime, container, command, options.has('t'), options.has('i'));
  },
};

export const logs: NerdctlSubcommand = {
  options: ['n|tail=', 't|timestamps', 'f|follow'],
  run(context) {
    const { call, options } = context;
    const { id, container } = findNerdctlContainer(context, options.words[0] ?? '');
    if (!container) throw new UrfaveCommandError(`container ${id} has no log`);

    const { host, environment } = machineOf(call);
    const { logPath } = context.runtime.runtime.containerStatus(id).status;
    environment.flushPath(host.name, logPath);

    const lines = parseContainerLog(readFile(host, logPath) ?? '');
    const count = options.value('n') ?? 'all';
    const first = count === 'all' ? 0 : Math.max(0, lines.length - Number(count));
    for (const { stamp, stream, text } of lines.slice(first))
      call[stream === 'stderr' ? 'err' : 'out'].push(`${options.has('t') ? `${stamp} ` : ''}${text}\n`);
  },
};
