// uptime and nproc: a host's uptime, load average and number of cores.
import { padTwoDigits } from '#lib/formats/calendar.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { CommandCall } from '../../machine.ts';
import { systemOf } from '../../system.ts';
import { defineSyncTool, gnuOrBusybox, printOutputLine } from '../tool.ts';

const minute = 60_000;
const pluralize = (count: number, name: string): string => `${count} ${name}${count === 1 ? '' : 's'}`;

/** Formats milliseconds as `3 min`, ` 1:05` or `2 days, 3:12`. */
function formatUptime(span: number): string {
  const minutes = Math.floor(span / minute);
  const days = Math.floor(minutes / 1440);
  const hours = Math.floor(minutes / 60) % 24;
  const rest = minutes % 60;
  return `${days > 0 ? `${pluralize(days, 'day')}, ` : ''}${hours > 0 ? `${String(hours).padStart(2)}:${padTwoDigits(rest)}` : `${rest} min`}`;
}

function formatPrettyUptime(span: number): string {
  const minutes = Math.floor(span / minute);
  const parts = [
    [Math.floor(minutes / 10_080), 'week'] as const,
    [Math.floor(minutes / 1440) % 7, 'day'] as const,
    [Math.floor(minutes / 60) % 24, 'hour'] as const,
  ];
  const shown = parts.filter(([count]) => count > 0).map(([count, name]) => pluralize(count, name));
  return `up ${[...shown, ...(minutes % 60 > 0 || shown.length === 0 ? [pluralize(minutes % 60, 'minute')] : [])].join(', ')}`;
}

const timeOf = (at: Instant): string => new Date(at).toISOString().slice(11, 19);

/** Counts one user per terminal. Containers report zero users. */
const formatUserCount = ({ shell }: Pick<CommandCall, 'shell'>): string => {
  const isCounted = shell.machine.files.stat('/run/systemd/sessions') !== undefined;
  const count = isCounted
    ? new Set(
        systemOf({ shell })
          .processes(shell)
          .flatMap(({ tty }) => tty ?? []),
      ).size
    : 0;
  return `${count} user${count > 1 || shell.machine.tools === 'busybox' ? 's' : ''}`;
};

/** Formats the summary line: `10:00:00 up 1:16, 1 user, load average: 0.06, 0.05, 0.05`. */
export function formatUptimeLine(call: Pick<CommandCall, 'shell'>): string {
  const now = call.shell.machine.now();
  const { bootedAt, load } = systemOf(call).kernel;
  const averages = load().map((each) => each.toFixed(2));
  return `${timeOf(now)} up ${formatUptime(now - bootedAt)},  ${formatUserCount(call)},  load average: ${averages.join(', ')}`;
}

const gnu = defineSyncTool(['p|pretty', 's|since'], (call, options) => {
  const { bootedAt } = systemOf(call).kernel;
  if (options.has('s'))
    return printOutputLine(call, `${new Date(bootedAt).toISOString().slice(0, 10)} ${timeOf(bootedAt)}`);
  return printOutputLine(
    call,
    options.has('p') ? formatPrettyUptime(call.shell.machine.now() - bootedAt) : ` ${formatUptimeLine(call)}`,
  );
});

export const uptime = gnuOrBusybox({
  gnu,
  busybox: defineSyncTool([], (call) => printOutputLine(call, ` ${formatUptimeLine(call)}`)),
});

export const nproc = defineSyncTool(['all', 'ignore='], (call, options) =>
  printOutputLine(call, String(Math.max(1, systemOf(call).kernel.cores - Number(options.value('ignore') ?? 0)))),
);
