// The `telnet` command: tests whether a port accepts connections.
import type { CommandCall } from '../../machine.ts';
import { networkEnvironmentOf } from '../../networkEnvironment.ts';
import { printToolError } from '../options.ts';
import { defineTool, gnuOrBusybox } from '../tool.ts';
import { connectErrorMessages, unknownHostMessage, waitForConnectFailure } from './connectFailures.ts';

const print = ({ out }: CommandCall, lines: readonly string[]): number => {
  out.push(lines.map((line) => `${line}\n`).join(''));
  return 0;
};

const gnu = defineTool(['a', 'l=', '4', '6', 'K', 'E', 'e='], function* (call, { words: [host, port = '23'] }) {
  if (host === undefined) return printToolError(call, 'no host specified');
  const network = networkEnvironmentOf(call);
  const { address, isTemporary } = yield* network.lookUp(call, host);
  if (address === undefined)
    return printToolError(call, `could not resolve ${host}/${port}: ${unknownHostMessage(call, host, isTemporary)}`);

  print(call, [`Trying ${address}...`]);
  const reached = network.connect(call, { host, address, port: Number(port) });
  yield* waitForConnectFailure(call, reached, undefined);

  const { outcome } = reached;
  if (outcome !== 'open')
    return printToolError(call, `Unable to connect to remote host: ${connectErrorMessages[outcome]}`);

  // There is no interactive session, so the connection closes immediately.
  print(call, [`Connected to ${host}.`, "Escape character is '^]'.", 'Connection closed by foreign host.']);
  return 1;
});

const busybox = defineTool(['a', 'l='], function* (call, { words: [host = '', port = '23'] }) {
  const network = networkEnvironmentOf(call);
  const { address } = yield* network.lookUp(call, host);
  if (address === undefined) return printToolError(call, `bad address '${host}'`);
  const reached = network.connect(call, { host, address, port: Number(port) });
  yield* waitForConnectFailure(call, reached, undefined);
  const { outcome } = reached;
  return outcome === 'open'
    ? print(call, [`Connected to ${host}`])
    : printToolError(call, `can't connect to remote host (${address}): ${connectErrorMessages[outcome]}`);
});

export const telnet = gnuOrBusybox({ gnu, busybox });
