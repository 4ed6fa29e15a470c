// The `nc` command (OpenBSD and BusyBox variants): probes a port, exchanges data with it, or listens on one.
import type { WebRequest } from '#lib/wire/index.ts';
import type { CommandCall } from '../../machine.ts';
import { networkEnvironmentOf } from '../../networkEnvironment.ts';
import type { ConnectResult } from '../../networkTypes.ts';
import { readAll } from '../../streams.ts';
import type { ShellProgram } from '../../tasks.ts';
import { printToolError, type ToolOptions } from '../options.ts';
import { formatServicePort } from '../sockets/entries.ts';
import { defineTool } from '../tool.ts';
import { formatResponseHead } from '../web/request.ts';
import {
  type ConnectFailureText,
  connectErrorMessages,
  isMusl,
  selectNetworkToolVariant,
  unknownHostMessage,
  waitForConnectFailure,
} from './connectFailures.ts';

interface Probe {
  host: string;
  address: string;
  port: number;
  options: ToolOptions;
}

/** Parses the input as an HTTP request. Returns undefined if it is not one. */
function parseHttpRequest(text: string, client: string): WebRequest | undefined {
  const [head = '', ...rest] = text.split(/\r?\n\r?\n/);
  const [first = '', ...fields] = head.split(/\r?\n/);
  const [, method, path] = /^([A-Z]+) (\S+) HTTP\/1\.[01]$/.exec(first) ?? [];
  if (method === undefined || path === undefined) return undefined;
  const headers = Object.fromEntries(
    fields
      .filter((field) => field.includes(':'))
      .map((field) => [field.slice(0, field.indexOf(':')), field.slice(field.indexOf(':') + 1).trim()]),
  );
  const body = rest.join('\n\n');
  return { method, path, headers, tls: false, client, ...(body === '' ? {} : { body }) };
}

/** Sends stdin to the server and prints the response. */
function* exchangeData(
  call: CommandCall,
  { respond }: Extract<ConnectResult, { outcome: 'open' }>,
): ShellProgram<void> {
  const text = yield* readAll(call.input);
  const request = parseHttpRequest(text, networkEnvironmentOf(call).address);
  if (!request || !respond) return;
  const answer = respond(request);
  call.out.push(`${formatResponseHead(answer, call.shell.machine.now()).join('\r\n')}\r\n\r\n${answer.body}`);
}

/** How one variant of nc reports the result of a connection attempt. */
interface ConnectionReporter {
  opened(call: CommandCall, probe: Probe): void;
  failed(call: CommandCall, probe: Probe, reason: ConnectFailureText, hitTimeout: boolean): void;
}

function* connect(call: CommandCall, probe: Probe, { opened, failed }: ConnectionReporter): ShellProgram<number> {
  const { host, address, port, options } = probe;
  const isUdp = options.has('u');
  const reached = networkEnvironmentOf(call).connect(call, { host, address, port, protocol: isUdp ? 'UDP' : 'TCP' });
  // A UDP datagram without a response may still have arrived, so it counts as success.
  if (reached.outcome === 'open' || (isUdp && reached.outcome === 'timeout')) {
    opened(call, probe);
    if (reached.outcome === 'open' && !options.has('z')) yield* exchangeData(call, reached);
    return 0;
  }
  const hitTimeout = yield* waitForConnectFailure(
    call,
    reached,
    options.has('w') ? Number(options.value('w')) * 1000 : undefined,
  );
  failed(call, probe, reached.outcome, hitTimeout);
  return 1;
}

/** Probes a port or port range: `80` or `80-90`. */
function* probePorts(
  call: CommandCall,
  ports: string,
  probe: Omit<Probe, 'port'>,
  reporter: ConnectionReporter,
): ShellProgram<number> {
  const [first = 0, last = first] = ports.split('-').map(Number);
  let status = 1;
  for (let port = first; port <= last; port += 1)
    status = Math.min(status, yield* connect(call, { ...probe, port }, reporter));
  return status;
}

const protocolOf = (options: ToolOptions): string => (options.has('u') ? 'udp' : 'tcp');
const formatHost = ({ host, address, options }: Probe): string =>
  host === address || options.has('n') ? host : `${host} (${address})`;

const openBsdReporter: ConnectionReporter = {
  opened({ err }, probe) {
    const { port, options } = probe;
    const known = formatServicePort(port, options.has('n'));
    if (options.has('v'))
      err.push(
        `Connection to ${formatHost(probe)} ${port} port [${protocolOf(options)}/${known === String(port) ? '*' : known}] succeeded!\n`,
      );
  },
  failed(call, probe, cause, hitTimeout) {
    const { port, options } = probe;
    const reason = hitTimeout
      ? `timed out: Operation ${isMusl(call) ? '' : 'now '}in progress`
      : `failed: ${connectErrorMessages[cause]}`;
    if (options.has('v'))
      printToolError(
        call,
        `connect to ${formatHost({ ...probe, options })} port ${port} (${protocolOf(options)}) ${reason}`,
      );
  },
};

function usage({ err }: CommandCall): number {
  err.push('usage: nc [-4hklnuvz] [-p port] [-w timeout] [destination] [port]\n');
  return 1;
}

const openBsd = defineTool(
  ['z', 'v', 'u', 'n', '4', 'N', 'w=', 'h', 'l', 'k', 'p=', '!s=', 'i=', 'q='],
  function* (call, options) {
    const own = options.value('p') ?? options.words.at(-1) ?? '';
    if (options.has('l'))
      return /^\d+$/.test(own) ? yield* networkEnvironmentOf(call).listen(call, Number(own)) : usage(call);
    const [host, ports = ''] = options.words;
    if (host === undefined || !/^\d+(-\d+)?$/.test(ports)) return usage(call);
    const { address, isTemporary } = yield* networkEnvironmentOf(call).lookUp(call, host);
    if (address === undefined)
      return printToolError(
        call,
        `getaddrinfo for host "${host}" port ${ports.split('-')[0]}: ${unknownHostMessage(call, host, isTemporary)}`,
      );
    return yield* probePorts(call, ports, { host, address, options }, openBsdReporter);
  },
);

const busyboxReporter: ConnectionReporter = {
  opened({ err }, { host, address, port, options }) {
    if (options.has('v')) err.push(`${host} (${address}:${port}) open\n`);
  },
  failed: (call, { host, address, port }, reason, hitTimeout) =>
    void printToolError(
      call,
      hitTimeout ? 'timed out' : `${host} (${address}:${port}): ${connectErrorMessages[reason]}`,
    ),
};

const busybox = defineTool(
  ['z', 'v', 'u', 'n', 'l', 'k', 'p=', 'w=', 'i=', '!s=', 'e=', '!o='],
  function* (call, options) {
    if (options.has('l'))
      return yield* networkEnvironmentOf(call).listen(
        call,
        Number(options.value('p') ?? options.words.findLast((word) => /^\d+$/.test(word)) ?? 0),
      );
    const [host = '', ports = '0'] = options.words;
    const { address } = yield* networkEnvironmentOf(call).lookUp(call, host);
    if (address === undefined) return printToolError(call, `bad address '${host}'`);
    return yield* probePorts(call, ports, { host, address, options }, busyboxReporter);
  },
);

export const nc = selectNetworkToolVariant({ gnu: openBsd, busybox });
