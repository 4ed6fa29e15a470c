// crictl stats and statsp. CPU usage is sampled over one second, unless --seconds specifies more.

import type { Instant } from '#lib/sim/index.ts';
import type { ShellProgram } from '#linux/shell/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { humanSize } from '../goUnits.ts';
import { type UrfaveAction, UrfaveCommandError, type UrfaveContext } from '../urfave/index.ts';
import { getRuntimeService } from './connect.ts';
import { withErrorContext } from './errors.ts';
import { clearScreen, formatCrictlTable, parseLabelFlags, printMessage, truncateId } from './print.ts';

/** Formats CPU usage as a percentage of one core. */
const formatCpuPercent = ({ usageNanoCores }: { usageNanoCores: { value: string } }): string =>
  (Number(usageNanoCores.value) / 1e7).toFixed(2);
const formatSize = ({ value }: { value: string }): string => humanSize(Number(value));

const sortById = <T extends { attributes: { id: string } }>(all: readonly T[]): T[] =>
  [...all].sort((a, b) => (a.attributes.id < b.attributes.id ? -1 : 1));

/** Prints the table once, or after every sample with --watch. */
function* displayStats(
  context: UrfaveContext,
  stats: () => readonly object[],
  rows: () => string[][],
): ShellProgram<void> {
  const { call, flags } = context;
  if (printMessage(context, flags.string('output'), { stats: stats() })) return;
  const sample = flags.int('seconds') * 1000;
  if (sample <= 0) throw new UrfaveCommandError('cpu stat is not updated during sample');
  const next = (): Instant => machineOf(call).now() + sample;
  do {
    yield { for: 'instant', at: next() };
    call.out.push(clearScreen + formatCrictlTable(rows()));
  } while (flags.bool('watch'));
}

const idOf = ({ flags, args }: UrfaveContext): string => flags.string('id') || (args[0] ?? '');

export const stats: UrfaveAction = function* (context) {
  const { flags, args } = context;
  if (args.length > 1) return context.showHelp();
  const labelSelector = parseLabelFlags(context);
  const all = () =>
    sortById(
      getRuntimeService(context).listContainerStats({
        id: idOf(context),
        podSandboxId: flags.string('pod'),
        labelSelector,
      }),
    );
  yield* displayStats(context, all, () => [
    ['CONTAINER', 'NAME', 'CPU %', 'MEM', 'DISK', 'INODES', 'SWAP'],
    ...all()
      .filter(({ memory }) => flags.bool('all') || memory.workingSetBytes.value !== '0')
      .map(({ attributes, cpu, memory, writableLayer, swap }) => [
        truncateId(attributes.id),
        attributes.metadata.name,
        formatCpuPercent(cpu),
        formatSize(memory.workingSetBytes),
        formatSize(writableLayer.usedBytes),
        writableLayer.inodesUsed.value,
        formatSize(swap.swapUsageBytes),
      ]),
  ]);
};

export const statsp: UrfaveAction = function* (context) {
  if (context.args.length > 1) return context.showHelp();
  const labelSelector = withErrorContext('parse pod labels', () => parseLabelFlags(context));
  const all = () => sortById(getRuntimeService(context).listPodSandboxStats({ id: idOf(context), labelSelector }));
  yield* displayStats(context, all, () => [
    ['POD', 'POD ID', 'CPU %', 'MEM'],
    ...all().map(({ attributes, linux }) => [
      attributes.metadata.name,
      truncateId(attributes.id),
      formatCpuPercent(linux.cpu),
      formatSize(linux.memory.workingSetBytes),
    ]),
  ]);
};
