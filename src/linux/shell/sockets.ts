// Bash's redirections to /dev/tcp/HOST/PORT and /dev/udp/HOST/PORT, which test a port. No data is exchanged.
import { formatLimitNotice } from '#lib/unsimulated/notice.ts';
import { formatBashError } from './machine.ts';
import { networkEnvironmentOf } from './networkEnvironment.ts';
import { CallbackSink, type InputSource, type OutputSink, TextSource } from './streams.ts';
import type { ShellProgram } from './tasks.ts';
import { connectErrorMessages, unknownHostMessage, waitForConnectFailure } from './tools/network/connectFailures.ts';
import type { CommandCall, Shell } from './types.ts';

interface SocketAddress {
  protocol: 'TCP' | 'UDP';
  host: string;
  port: string;
}

/** For other shells than bash, such a path is an ordinary file. */
export function parseSocketPath(shell: Shell, path: string): SocketAddress | undefined {
  const [, protocol, host = '', port = ''] = /^\/dev\/(tcp|udp)\/([^/]*)\/(.*)$/.exec(path) ?? [];
  const isBash = shell.errorFormatter === formatBashError && !shell.options.has('dash');
  return protocol && isBash ? { protocol: protocol === 'tcp' ? 'TCP' : 'UDP', host, port } : undefined;
}

/** Reports the first attempt to exchange data. A probe's `echo` writes only an empty line. */
function createSocket(err: OutputSink): InputSource & OutputSink {
  let isReported = false;
  const report = (): void => {
    if (!isReported) err.push(formatLimitNotice('exchanging data through /dev/tcp or /dev/udp', 'Use nc or curl.'));
    isReported = true;
  };
  const { push, drain } = new CallbackSink((text) => void (text.trim() && report()));
  // biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
  const read = function* (): ShellProgram<undefined> {
    report();
  };
  return Object.assign(new TextSource(), { push, drain, read });
}

/** Returns the socket, or the reason for the failure, after printing the line that precedes it. */
export function* openSocket(
  shell: Shell,
  { protocol, host, port }: SocketAddress,
  err: OutputSink,
): ShellProgram<(InputSource & OutputSink) | string> {
  const call: CommandCall = {
    name: 'bash',
    args: [],
    shell,
    input: new TextSource(),
    out: err,
    err,
    env: {},
    declared: [],
  };
  const fail = (problem: string, reason = 'Invalid argument'): string => {
    err.push(`${shell.name}: ${problem}\n`);
    return reason;
  };
  if (!/^\d+$/.test(port)) {
    err.push(formatLimitNotice('a port name in /dev/tcp or /dev/udp', 'Use its number.'));
    return 'Invalid argument';
  }

  const network = networkEnvironmentOf(call);
  const { address, isTemporary } = yield* network.lookUp(call, host);
  if (address === undefined) return fail(`${host}: ${unknownHostMessage(call, host, isTemporary)}`);
  // A UDP socket sends nothing when it connects.
  if (protocol === 'UDP') return createSocket(err);

  const reached = network.connect(call, { host, address, port: Number(port) });
  if (reached.outcome === 'open') return createSocket(err);

  yield* waitForConnectFailure(call, reached, undefined);
  const reason = connectErrorMessages[reached.outcome];
  return fail(`connect: ${reason}`, reason);
}
