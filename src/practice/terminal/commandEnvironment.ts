// Gives shells access to a cluster's hosts and network.

import { connectToApiServer } from '#cluster/connect.ts';
import { kubeletStartupError } from '#cluster/hostLifecycle.ts';
import type { Cluster } from '#cluster/index.ts';
import { listProbeTraffic } from '#cluster/probeTraffic.ts';
import { download } from '#kubernetes/addons/published.ts';
import {
  type CommandEnvironment,
  createHostCommands,
  runForContainer,
  SimulatedHostMachine,
} from '#node/commands/index.ts';

/** `cluster` is called on every access because the cluster may have been replaced since the last command line. */
export const createCommandEnvironment = (cluster: () => Cluster): CommandEnvironment => ({
  hosts: () => [cluster().state.base, ...cluster().state.hosts],
  workstation: () => (cluster().state.examTask ? undefined : cluster().state.base),
  connect: (server) => connectToApiServer(withHostPrograms(cluster()), server),
  download,
  isSandbox: () => cluster().state.isSandbox === true,
  setupImages: () => cluster().state.setupImages,
  isUntrusted: () => cluster().state.isUntrusted === true,
  catchUp: () => cluster().catchUp(),
  probes: (host, from, until) => listProbeTraffic(cluster(), host, from, until),
  touch: (host) => cluster().touch(host),
  flushPath: (host, path) => cluster().flushPath(host, path),
  reboot: (host) => cluster().reboot(host),
  runtime: (host) => cluster().runtime(host),
  kubeletFault: (host, args) => kubeletStartupError(cluster().state.hosts, host, args, cluster().now),
  profile: () => cluster().state.profile,
  network: () => cluster().network,
  now: () => cluster().now,
});

/** Call before connecting a client that may run commands in containers. */
export function withHostPrograms(cluster: Cluster): Cluster {
  cluster.runHostProgram ??= (...args) => runHostProgram(cluster, ...args);
  return cluster;
}

/** Implements `Cluster.runHostProgram`. */
export function runHostProgram(
  cluster: Cluster,
  ...[name, request]: Parameters<NonNullable<Cluster['runHostProgram']>>
): ReturnType<typeof runForContainer> {
  const host = cluster.state.hosts.find((each) => each.name === name) ?? cluster.state.base;
  const environment = createCommandEnvironment(() => cluster);
  const commands = createHostCommands({ enter: () => {} });
  const window = () => ({ columns: 80, rows: 24 });
  return runForContainer(new SimulatedHostMachine(environment, host, 'root', commands, window), request);
}
