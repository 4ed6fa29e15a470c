// Tests Pod port forwarding with real clients: client-node's WebSocket channels, and kubectl's SPDY, both direct and
// tunneled over WebSocket.
import { spawn } from 'node:child_process';
import { type AddressInfo, connect, createServer } from 'node:net';
import { KubeConfig, PortForward } from '@kubernetes/client-node';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { findRealKubectl } from '../../realPrograms.ts';
import { waitUntil } from '../../until.ts';
import { podOf, TestApiServer } from './fixture.ts';

const kubectl = findRealKubectl();

let lab: TestApiServer;
beforeAll(async () => {
  lab = await TestApiServer.start('standard');
  const web = podOf('web');
  // Without a probe, the Pod is ready as soon as its container starts, shortly before nginx listens.
  web.spec.containers[0].readinessProbe = { tcpSocket: { port: 80 }, periodSeconds: 1 };
  await lab.post('/api/v1/namespaces/default/pods', web);
  const isReady = (): boolean => {
    const pod = lab.cluster
      .client('test', { kind: 'component', user: 'test', groups: ['system:masters'] })
      .find('pods', 'web', 'default');
    return pod?.status?.containerStatuses?.[0]?.ready === true;
  };
  await waitUntil(isReady);
}, 60_000);
afterAll(() => lab.stop());

/** Sends an HTTP request to a local port and returns the status line. */
const fetchStatusLine = (port: number): Promise<string> =>
  new Promise((resolve) => {
    let text = '';
    const socket = connect(port, '127.0.0.1', () =>
      socket.write('GET / HTTP/1.1\r\nHost: web\r\nConnection: close\r\n\r\n'),
    );
    // Not every client propagates the end of the connection.
    socket.on('data', (part) => {
      text += part;
      if (text.includes('\r\n')) resolve(text.slice(0, text.indexOf('\r\n')));
    });
    socket.on('error', () => resolve(''));
    socket.on('close', () => resolve(text));
  });

it("serves client-node's port-forward", { timeout: 30_000 }, async () => {
  const config = new KubeConfig();
  config.loadFromString(lab.kubeconfig);
  // client-node leaves the local connection open when forwarding fails. Close it, so that the test fails immediately.
  const server = createServer(async (socket) => {
    const forwarding = await new PortForward(config).portForward('default', 'web', [80], socket, socket, socket);
    if (typeof forwarding !== 'function') forwarding.on('close', () => socket.end());
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  expect(await fetchStatusLine((server.address() as AddressInfo).port)).toBe('HTTP/1.1 200 OK');
  server.close();
});

describe.skipIf(!kubectl)('a real kubectl', () => {
  it.each(['true', 'false'])(
    'forwards a port and runs a command, with WebSockets: %s',
    async (isOn) => {
      const env = {
        PATH: process.env.PATH,
        HOME: lab.folder,
        KUBECONFIG: lab.kubeconfigFile(),
        KUBECTL_PORT_FORWARD_WEBSOCKETS: isOn,
        KUBECTL_REMOTE_COMMAND_WEBSOCKETS: isOn,
      };
      const run = (...argv: string[]) => spawn(kubectl as string, argv, { env, stdio: ['ignore', 'pipe', 'ignore'] });
      const forwarding = run('port-forward', 'pod/web', ':80');
      let output = '';
      forwarding.stdout.on('data', (part) => {
        output += part;
      });
      const port = (): number => Number(/127\.0\.0\.1:(\d+) -> 80/.exec(output)?.[1] ?? 0);
      await waitUntil(() => port() > 0);
      expect(await fetchStatusLine(port())).toBe('HTTP/1.1 200 OK');
      forwarding.kill();
      let text = '';
      const command = run('exec', 'web', '--', 'hostname');
      command.stdout.on('data', (part) => {
        text += part;
      });
      await new Promise((resolve) => command.on('close', resolve));
      expect(text).toBe('web\n');
    },
    60_000,
  );
});
