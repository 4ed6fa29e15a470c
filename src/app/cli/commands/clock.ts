// cka-lab clock: prints or advances the cluster's simulated time.
import { InvalidArgumentError } from 'commander';
import { takeUnseenNotices } from '#cluster/notices.ts';
import { formatTime } from '#kubernetes/apimachinery/object.ts';
import { maxClockAdvanceDays } from '#lib/limits.ts';
import { withLease } from '../../cluster/lease.ts';
import { openUserLab } from '../../run/kubectl.ts';
import { connectSelectedTask } from '../../run/selectedTask.ts';
import { createAdvanceReporter, reportInternalErrors } from '../../system/report.ts';
import { writeError, writeOut } from '../../system/stdio.ts';
import type { AddCommand } from './types.ts';

const units: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };

/** Parses a duration such as `5m`, `1h30m` or `90` (seconds) into milliseconds. */
function parseDurationArgument(text: string): number {
  if (/^\d+$/.test(text)) return Number(text) * 1000;
  if (!/^(?:\d+(?:\.\d+)?(?:ms|[smhd]))+$/.test(text))
    throw new InvalidArgumentError('Expected a duration, such as 90s, 5m, or 1h30m.');
  return [...text.matchAll(/([\d.]+)(ms|[smhd])/g)].reduce(
    (sum, [, number, unit]) => sum + Number(number) * (units[unit as string] as number),
    0,
  );
}

function parseAdvanceArgument(text: string): number {
  const span = parseDurationArgument(text);
  if (span > maxClockAdvanceDays * 86_400_000)
    throw new InvalidArgumentError(`The clock can be advanced by at most ${maxClockAdvanceDays}d at a time.`);
  return span;
}

export const clock: AddCommand = (program) => {
  const command = program.command('clock').description("show or advance the cluster's clock");
  command.action(() => {
    const lease = openUserLab();
    withLease(lease, () => writeOut(`${formatTime(lease.cluster.now)}\n`));
  });
  command
    .command('advance')
    .description("advance the cluster's clock")
    .argument('<duration>', 'time to skip, such as 90s, 5m, or 1h30m', parseAdvanceArgument)
    .action((span: number) => {
      const lease = openUserLab();
      if (!connectSelectedTask(lease)) process.exit(1);
      lease.passing = createAdvanceReporter(false);
      withLease(lease, () => {
        lease.passing = createAdvanceReporter(true);
        lease.skip(span);
        reportInternalErrors(lease.cluster);
        const notices = takeUnseenNotices(lease.cluster.state);
        if (notices) writeError(notices);
        writeOut(`${formatTime(lease.cluster.now)}\n`);
      });
    });
};
