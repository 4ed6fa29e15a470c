// The HAProxy image. It ships without a configuration file, so the user must provide one.

import type { Instant } from '#lib/sim/index.ts';
import type { PortListener } from '#lib/wire/index.ts';
import { listRequiredServers, parseHaproxyPorts } from '#linux/host/index.ts';
import { resolveAtStartup } from '../nameResolution.ts';
import type { ContainerResponse, ContainerStartContext } from '../program.ts';
import { createFailingProgram, createServingProgram } from '../serving.ts';
import { connectToHost, roundRobinOrder } from './connections.ts';
import { type Image, missingFromDebianSlim, type ProgramFactory, resolveImageVersion } from './image.ts';

const versions = ['3.2.9', '3.0.12', '2.8.16', '2.6.23', '1.7.14'];
const configPath = '/usr/local/etc/haproxy/haproxy.cfg';

const unavailable: ContainerResponse = {
  status: 503,
  body: '<html><body><h1>503 Service Unavailable</h1>\nNo server is available to handle this request.\n</body></html>\n',
  headers: { 'Cache-Control': 'no-cache', 'Content-Type': 'text/html' },
};

/** Tries the backends in round-robin order and returns the first that accepts the connection. */
function connectToBackend(
  start: ContainerStartContext,
  addresses: readonly string[],
  at: Instant,
): PortListener | undefined {
  for (const address of roundRobinOrder(start, addresses)) {
    const connection = connectToHost(start, address, 80, at);
    if (connection.outcome === 'open') return connection.listener;
  }
  return undefined;
}

const run: ProgramFactory = (start) => {
  const { argv, file, image } = start;
  const path = argv[argv.indexOf('-f') + 1] ?? configPath;
  const text = file(path);
  if (text === undefined)
    return createFailingProgram(start, 1, [
      `[ALERT]    (1) : config : Cannot open configuration file/directory ${path} : No such file or directory`,
    ]);

  const balanced = parseHaproxyPorts(text);
  if (balanced.size === 0)
    return createFailingProgram(start, 1, [
      `[ALERT]    (1) : config : No enabled listener found (check for 'bind' directives) ! Exiting.`,
    ]);

  const notices = [
    `haproxy version is ${resolveImageVersion(image, versions)}`,
    'path to executable is /usr/local/sbin/haproxy',
  ].map((text) => `[NOTICE]   (1) : ${text}`);
  const unresolved = listRequiredServers(text).filter(({ host }) => resolveAtStartup(start, host) === undefined);
  if (unresolved.length > 0) {
    const faults = unresolved.map(
      ({ number, name, host }) => `[${path}:${number}] : 'server ${name}' : could not resolve address '${host}'.`,
    );
    return createFailingProgram(start, 1, [
      ...notices,
      ...[...faults, 'Failed to initialize server(s) addr.'].map((fault) => `[ALERT]    (1) : config : ${fault}`),
    ]);
  }

  const ports = [...balanced.keys()];
  const findBackend = (port: number, at: Instant): PortListener | undefined =>
    connectToBackend(start, balanced.get(port) ?? [], at);
  return createServingProgram(start, {
    ports,
    // TLS traffic is passed through unchanged.
    secure: ports,
    counts: true,
    log: [
      {
        after: 50,
        text: `[NOTICE]   (1) : haproxy version is ${resolveImageVersion(image, versions)}`,
        stream: 'stderr',
      },
    ],
    respond: (port, _, at, request) =>
      findBackend(port, at)?.respond?.({ ...request, client: start.ip }) ?? unavailable,
    converse: (port, at, request) =>
      findBackend(port, at)?.converse?.({ ...request, client: start.ip }) ?? { status: 0, body: '' },
  });
};

export const haproxy: Image = {
  repositories: {
    haproxy: { tags: /^(latest|lts|[1-4]\.\d+(\.\d+)?)$/, distributions: ['alpine', 'debian'], megabytes: 44 },
  },
  system: 'debian',
  entrypoint: ['docker-entrypoint.sh'],
  command: ['haproxy', '-f', configPath],
  bash: true,
  missingTools: missingFromDebianSlim,
  programs: { haproxy: run },
  user: 99,
  userName: 'haproxy',
  cannotListen: (port, reason) => [
    `[ALERT]    (1) : Binding [${configPath}] for proxy: cannot bind socket (${reason}) for [0.0.0.0:${port}]`,
  ],
  idle: [1, 9],
};
