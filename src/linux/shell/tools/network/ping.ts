// The `ping` command, in its iputils and BusyBox variants.
import { seededInt } from '#lib/sim/index.ts';
import type { CommandCall } from '../../machine.ts';
import { networkEnvironmentOf } from '../../networkEnvironment.ts';
import type { PingResult } from '../../networkTypes.ts';
import type { ShellProgram } from '../../tasks.ts';
import { printToolError, type ToolOptions } from '../options.ts';
import { defineTool } from '../tool.ts';
import { selectNetworkToolVariant, unknownHostMessage } from './connectFailures.ts';

interface PingStatistics {
  count: number;
  /** The number of "host unreachable" errors. */
  errors: number;
  times: number[];
  began: number;
  last: number;
}

/** How one variant of ping formats its output. */
interface PingReporter {
  /** The sequence number of the first packet. */
  first: number;
  /** Formats the result of one packet. `time` is set if there was a reply. */
  one(sent: PingStatistics, echo: PingResult, time: number | undefined): string;
  summary(sent: PingStatistics): string;
}

/** Sends the echo requests. The summary is printed even after an interrupt (Ctrl-C). */
function* send(
  call: CommandCall,
  options: ToolOptions,
  address: string,
  { first, one, summary }: PingReporter,
): ShellProgram<number> {
  const { machine } = call.shell;
  const network = networkEnvironmentOf(call);
  const most = Number(options.value('c') ?? Number.POSITIVE_INFINITY);
  const began = machine.now();
  const end = began + Number(options.value('w') ?? Number.POSITIVE_INFINITY) * 1000;
  const pause = Number(options.value('i') ?? 1) * 1000;
  const id = seededInt(65_536, 'ping', address, began);
  const sent: PingStatistics = { count: 0, errors: 0, times: [], began, last: began };
  try {
    while (sent.count < most && machine.now() < end) {
      sent.last = machine.now();
      sent.count += 1;
      const echo = network.ping(address, { id, sequence: sent.count - 1 + first });
      const time = echo.outcome === 'answer' ? 0.05 + seededInt(400, 'ping', address, sent.last) / 1000 : undefined;
      if (time !== undefined) sent.times.push(time);
      if (echo.outcome === 'unreachable') sent.errors += 1;
      if (!options.has('q')) call.out.push(one(sent, echo, time));
      const rest = sent.count < most ? pause : time === undefined ? Number(options.value('W') ?? 10) * 1000 : 0;
      if (rest > 0) yield { for: 'instant', at: Math.min(end, machine.now() + rest) };
    }
  } finally {
    call.out.push(summary(sent));
  }

  return sent.times.length > 0 ? 0 : 1;
}

const lossPercent = ({ count, times }: PingStatistics): number => Math.round((100 * (count - times.length)) / count);
const meanOf = (times: readonly number[]): number => times.reduce((sum, time) => sum + time, 0) / times.length;
const formatTimes = (times: readonly number[]): string => times.map((time) => time.toFixed(3)).join('/');

function createIputilsReporter(host: string, name: string, own: string): PingReporter {
  return {
    first: 1,
    one({ count }, echo, time) {
      if (echo.outcome === 'answer')
        return `64 bytes from ${name}: icmp_seq=${count} ttl=${echo.ttl} time=${time?.toFixed(3)} ms\n`;
      return echo.outcome === 'unreachable' ? `From ${own} icmp_seq=${count} Destination Host Unreachable\n` : '';
    },
    summary(sent) {
      const { count, errors, times, began, last } = sent;
      const head = `\n--- ${host} ping statistics ---\n${count} packets transmitted, ${times.length} received, ${errors > 0 ? `+${errors} errors, ` : ''}${lossPercent(sent)}% packet loss, time ${Math.round(last - began)}ms\n`;
      if (times.length === 0) return `${head}${errors > 1 ? `pipe ${errors}` : ''}\n`;
      const mean = meanOf(times);
      const deviation = Math.sqrt(Math.max(0, meanOf(times.map((time) => time * time)) - mean * mean));
      return `${head}rtt min/avg/max/mdev = ${formatTimes([Math.min(...times), mean, Math.max(...times), deviation])} ms\n`;
    },
  };
}

const iputils = defineTool(['c=', 'W=', 'w=', 'i=', '!s=', '!I=', 'n', 'q', '4'], function* (call, options) {
  const [host] = options.words;
  if (host === undefined) return printToolError(call, 'usage error: Destination address required');
  const network = networkEnvironmentOf(call);
  const { address, isTemporary } = yield* network.lookUp(call, host);
  if (address === undefined) return printToolError(call, `${host}: ${unknownHostMessage(call, host, isTemporary)}`, 2);
  call.out.push(`PING ${host} (${address}) 56(84) bytes of data.\n`);
  return yield* send(
    call,
    options,
    address,
    createIputilsReporter(
      host,
      host === address || options.has('n') ? address : `${host} (${address})`,
      network.address,
    ),
  );
});

const createBusyboxReporter = (host: string, address: string): PingReporter => ({
  first: 0,
  one: ({ count }, echo, time) =>
    echo.outcome === 'answer'
      ? `64 bytes from ${address}: seq=${count - 1} ttl=${echo.ttl} time=${time?.toFixed(3)} ms\n`
      : '',
  summary(sent) {
    const { count, times } = sent;
    const head = `\n--- ${host} ping statistics ---\n${count} packets transmitted, ${times.length} packets received, ${lossPercent(sent)}% packet loss\n`;
    return times.length === 0
      ? head
      : `${head}round-trip min/avg/max = ${formatTimes([Math.min(...times), meanOf(times), Math.max(...times)])} ms\n`;
  },
});

const busybox = defineTool(
  ['c=', 'W=', 'w=', 'i=', '!s=', '!I=', '!t=', 'A', 'q', '4', '6'],
  function* (call, options) {
    const [host = ''] = options.words;
    const { address } = yield* networkEnvironmentOf(call).lookUp(call, host);
    if (address === undefined) return printToolError(call, `bad address '${host}'`);
    call.out.push(`PING ${host} (${address}): 56 data bytes\n`);
    return yield* send(call, options, address, createBusyboxReporter(host, address));
  },
);

export const ping = selectNetworkToolVariant({ gnu: iputils, busybox });
