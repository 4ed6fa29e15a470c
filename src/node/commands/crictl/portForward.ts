// crictl port-forward: forwards host ports to the ports of a Pod.

import type { PortForwardService } from '#kubernetes/client/localPortServices.ts';
import type { ListenResult } from '#lib/sim/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { type UrfaveAction, UrfaveCommandError } from '../urfave/index.ts';
import { connectStreamingRuntime } from './connect.ts';
import { callRuntime, withErrorContext } from './errors.ts';

/** Parses `8080:80`, or a single port that is used for both sides. */
function parsePortPair(text: string): { local: number; remote: number } {
  const [local = '', remote = local, ...rest] = text.split(':');
  for (const [name, port] of Object.entries({ local, remote }))
    if (rest.length > 0 || !/^\d*$/.test(port))
      throw new UrfaveCommandError(
        `port forward: error parsing ${name} port ${JSON.stringify(port)}: strconv.ParseUint: parsing ${JSON.stringify(port)}: invalid syntax`,
      );
  if (Number(remote) === 0) throw new UrfaveCommandError('port forward: remote port must be > 0');
  return { local: Number(local), remote: Number(remote) };
}

export const portForward: UrfaveAction = function* (context) {
  const { call, args } = context;
  const [id, ...ports] = args;
  if (!id || ports.length === 0) return context.showHelp();

  const streams = connectStreamingRuntime(context);
  const target = withErrorContext('port forward', () =>
    callRuntime(call, 'PortForward from runtime service failed', { podSandboxID: id }, () =>
      streams.runtime.portForward(id),
    ),
  );
  const routes = new Map<number, number>();
  for (const { local, remote } of ports.map(parsePortPair)) {
    const opened = (yield { for: 'listen', network: 'tcp4', address: '127.0.0.1', port: local }) as ListenResult;
    if (opened.error)
      throw new UrfaveCommandError(
        `port forward: unable to listen on any of the requested ports: [{${local} ${remote}}]`,
      );
    routes.set(opened.port, remote);
    call.out.push(`Forwarding from 127.0.0.1:${opened.port} -> ${remote}\n`);
  }

  const service: PortForwardService = {
    kind: 'forward',
    ports: () => [...routes.keys()],
    opened: (local) => call.out.push(`Handling connection for ${local}\n`),
    exchange: (local, data) => ({
      data: connectStreamingRuntime(context).forward(target, routes.get(local) ?? 0, data),
    }),
    failed: () => false,
  };
  yield { for: 'serve', service, host: machineOf(call).hostname };
};
