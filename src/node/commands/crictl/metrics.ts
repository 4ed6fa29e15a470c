// crictl metricdescs and metricsp: container resource usage as cAdvisor metrics.

import type { ContainerStats } from '../../runtime/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { type UrfaveAction, UrfaveCommandError, type UrfaveContext } from '../urfave/index.ts';
import { getRuntimeService } from './connect.ts';
import { requireId } from './containers.ts';
import { printMessage } from './print.ts';

interface Metric {
  name: string;
  help: string;
  type: 'COUNTER' | 'GAUGE';
  of(stats: ContainerStats): string;
}

const metrics: readonly Metric[] = [
  {
    name: 'container_cpu_usage_seconds_total',
    help: 'Cumulative CPU time consumed in seconds.',
    type: 'COUNTER',
    of: ({ cpu }) => String(Math.floor(Number(cpu.usageCoreNanoSeconds.value) / 1e9)),
  },
  {
    name: 'container_memory_rss',
    help: 'Size of RSS in bytes.',
    type: 'GAUGE',
    of: ({ memory }) => memory.rssBytes.value,
  },
  {
    name: 'container_memory_usage_bytes',
    help: 'Current memory usage in bytes, including all memory regardless of when it was accessed',
    type: 'GAUGE',
    of: ({ memory }) => memory.usageBytes.value,
  },
  {
    name: 'container_memory_working_set_bytes',
    help: 'Current working set in bytes.',
    type: 'GAUGE',
    of: ({ memory }) => memory.workingSetBytes.value,
  },
];

/** These commands have no table format: any format other than JSON or YAML shows help and returns false. */
function print(context: UrfaveContext, message: () => object): boolean {
  const format = context.flags.string('output') || 'json';
  if (context.args.length === 0 && ['json', 'yaml'].includes(format)) return printMessage(context, format, message());
  context.showHelp();
  return false;
}

export const metricdescs: UrfaveAction = (context) => {
  print(context, () => {
    getRuntimeService(context);
    return { descriptors: metrics.map(({ name, help }) => ({ name, help, labelKeys: ['id', 'name'] })) };
  });
};

function collectPodMetrics(context: UrfaveContext): object {
  const runtime = getRuntimeService(context);
  const timestamp = `${machineOf(context.call).now()}000000`;
  const podMetrics = runtime.listPodSandboxStats().map(({ attributes, linux }) => ({
    podSandboxId: attributes.id,
    metrics: [],
    containerMetrics: linux.containers.map((stats) => ({
      containerId: stats.attributes.id,
      metrics: metrics.map(({ name, type, of }) => ({
        name,
        timestamp,
        metricType: type,
        labelValues: [stats.attributes.id, stats.attributes.metadata.name],
        value: { value: of(stats) },
      })),
    })),
  }));
  return { podMetrics };
}

export const metricsp: UrfaveAction = function* (context) {
  while (print(context, () => collectPodMetrics(context)) && context.flags.bool('watch'))
    yield { for: 'instant', at: machineOf(context.call).now() + 1_000 };
};

/** Always fails: it requires CRIU, which is not installed on the nodes. */
export const checkpoint: UrfaveAction = (context) => {
  requireId(context);
  if (!context.flags.string('export'))
    throw new UrfaveCommandError(
      'cannot checkpoint a container without specifying the checkpoint destination. Use --export=/path/to/checkpoint.tar',
    );
  getRuntimeService(context);
  const id = JSON.stringify(context.args[0]);
  throw new UrfaveCommandError(
    `checkpointing the container ${id} failed: rpc error: code = Unknown desc = CRIU binary not found or too old (<31600). Failed to checkpoint container ${id}: exec: "criu": executable file not found in $PATH`,
  );
};
