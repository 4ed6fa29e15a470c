// The `who`, `w` and `last` commands: current and past logins on a host. Only sessions with a terminal are listed.
import { padTwoDigits } from '#lib/formats/calendar.ts';
import {
  type CommandCall,
  dateText,
  defineSyncTool,
  formatUptimeLine,
  type ShellCommand,
  systemOf,
} from '#linux/shell/index.ts';
import { machineOf } from './commandEnvironment.ts';

interface Session {
  user: string;
  terminal: string;
  /** The address that the user logged in from. */
  from: string;
  since: number;
}

function listSessions({ shell }: CommandCall): Session[] {
  const system = systemOf({ shell });
  const servers = new Map(
    system.sockets(shell).flatMap(({ pid, peer }) => (pid === undefined || !peer ? [] : [[pid, peer.address]])),
  );
  return system
    .processes(shell)
    .flatMap(({ argv, tty, user, since, ppid }) =>
      tty === undefined || argv[0] !== '-bash' ? [] : [{ user, terminal: tty, from: servers.get(ppid) ?? '', since }],
    );
}

const day = (at: number): string => dateText('%F %H:%M', at);
const line = (name: string, where: string, rest: string): string => `${name.padEnd(8)} ${where.padEnd(12)} ${rest}\n`;

export const who: ShellCommand = defineSyncTool(
  ['a|all', 'b|boot', 'H|heading', 'm', 'q|count', 'r|runlevel', 's|short', 'u|users'],
  (call, options) => {
    const { host } = machineOf(call);
    const sessions = listSessions(call);
    if (options.has('q')) {
      call.out.push(`${sessions.map(({ user }) => user).join(' ')}\n# users=${sessions.length}\n`);
      return 0;
    }

    if (options.has('H')) call.out.push(line('NAME', 'LINE', 'TIME             COMMENT'));
    if (options.has('b') || options.has('a')) call.out.push(line('', 'system boot', day(host.bootedAt)));
    if (options.has('r') || options.has('a')) call.out.push(line('', 'run-level 5', day(host.bootedAt)));
    if (!options.has('b') && !options.has('r'))
      call.out.push(
        sessions
          .map(({ user, terminal, from, since }) =>
            line(user, terminal, `${day(since)}${from === '' ? '' : ` (${from})`}`),
          )
          .join(''),
      );

    return 0;
  },
);

export const w: ShellCommand = defineSyncTool(
  ['h|no-header', 's|short', 'f|from', 'i|ip-addr', 'u'],
  (call, options) => {
    const rows = listSessions(call).map(
      ({ user, terminal, from, since }) =>
        `${user.slice(0, 8).padEnd(8)} ${terminal.padEnd(8)} ${(from || '-').padEnd(16)} ${dateText('%H:%M', since)}    0.00s  0.01s  0.00s ${[call.name, ...call.args].join(' ')}\n`,
    );
    if (!options.has('h'))
      call.out.push(
        ` ${formatUptimeLine(call)}\nUSER     TTY      FROM             LOGIN@   IDLE   JCPU   PCPU WHAT\n`,
      );
    call.out.push(rows.join(''));
    return 0;
  },
);

/** Formats an end time and duration, such as `- 10:12 (01:29)` or `- 10:12 (2+01:29)`. */
function formatEndAndDuration(from: number, until: number): string {
  const minutes = Math.floor((until - from) / 60_000);
  const days = Math.floor(minutes / 1440);
  const hours = Math.floor(minutes / 60) % 24;
  return `- ${dateText('%H:%M', until)} ${days > 0 ? `(${days}+` : ' ('}${padTwoDigits(hours)}:${padTwoDigits(minutes % 60)})`;
}

/** Lists the boots recorded in the journal. Of user logins, only the current sessions are known. */
export const last: ShellCommand = defineSyncTool(
  ['n|limit=', '!F|fulltimes', '!x|system', 'a|hostlast', 'i|ip', 'w|fullnames'],
  (call, options) => {
    const { host } = machineOf(call);
    const { journal = [], facts, bootedAt } = host;
    const entry = (user: string, where: string, from: string, since: number, rest: string) => ({
      user,
      where,
      text: line(user, where, `${from.slice(0, 16).padEnd(16)} ${dateText('%a %b %e %H:%M', since)} ${rest}`),
    });
    const earlier = [...new Set(journal.map(({ boot }) => boot))]
      .filter((boot) => boot !== facts.bootID)
      .map((boot) => journal.filter((one) => one.boot === boot));
    const boots = earlier.map((entries) => ({ from: entries[0]?.at ?? 0, until: entries.at(-1)?.at ?? 0 }));
    const all = [
      ...listSessions(call).map(({ user, terminal, from, since }) =>
        entry(options.has('w') ? user : user.slice(0, 8), terminal, from, since, '  still logged in'),
      ),
      entry('reboot', 'system boot', facts.kernelVersion, bootedAt, '  still running'),
      ...boots
        .toReversed()
        .map(({ from, until }) =>
          entry('reboot', 'system boot', facts.kernelVersion, from, formatEndAndDuration(from, until)),
        ),
    ];
    const wanted = all.filter(
      ({ user, where }) => options.words.length === 0 || options.words.some((word) => word === user || word === where),
    );
    const shown = wanted.slice(0, Number(options.value('n') ?? wanted.length)).map(({ text }) => text);
    call.out.push(
      `${shown.join('')}\nwtmp begins ${dateText('%a %b %e %H:%M:%S %Y', Math.min(bootedAt, ...boots.map(({ from }) => from)))}\n`,
    );

    return 0;
  },
);
