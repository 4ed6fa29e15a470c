// crictl: a client that calls a host's container runtime over CRI, as the kubelet does.

import { type HostState, initialReleaseOf } from '#linux/host/index.ts';
import type { ShellCommand } from '#linux/shell/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { withRpcErrorHandling } from '../containerdClient.ts';
import { writeLogrusLine } from '../logrus.ts';
import { runUrfaveApp, type UrfaveAction, type UrfaveApp, type UrfaveAppSpec } from '../urfave/index.ts';
import spec from './commands.json' with { type: 'json' };
import { config } from './config.ts';
import { checkConfig } from './connect.ts';
import { inspect, ps } from './containers.ts';
import { create, run as runContainer, runp, start } from './create.ts';
import { events } from './events.ts';
import { imagefsinfo, images, inspecti, pull, rmi } from './images.ts';
import { logs } from './logs.ts';
import { checkpoint, metricdescs, metricsp } from './metrics.ts';
import { inspectp, pods } from './pods.ts';
import { portForward } from './portForward.ts';
import { completion, info, runtimeConfig, update, updateRuntimeConfig, version } from './runtimeInfo.ts';
import { stats, statsp } from './stats.ts';
import { rm, rmp, stop, stopp } from './stopAndRemove.ts';
import { attach, exec } from './streams.ts';

const actions: Readonly<Record<string, UrfaveAction>> = {
  attach,
  checkpoint,
  completion,
  config,
  create,
  events,
  exec,
  imagefsinfo,
  images,
  info,
  inspect,
  inspecti,
  inspectp,
  logs,
  metricdescs,
  metricsp,
  pods,
  'port-forward': portForward,
  ps,
  pull,
  rm,
  rmi,
  rmp,
  run: runContainer,
  runp,
  'runtime-config': runtimeConfig,
  start,
  stats,
  statsp,
  stop,
  stopp,
  update,
  'update-runtime-config': updateRuntimeConfig,
  version,
};

const app: Omit<UrfaveApp, 'spec'> = {
  actions: withRpcErrorHandling(actions),
  unsimulated: ['update --cpuset-cpus', 'update --cpuset-mems', 'update --cpu-period'],
  before: checkConfig,
  fail: (call, message) => writeLogrusLine(call, 'fatal', message),
};

function versionOn(host: HostState): string {
  const installed = host.packages?.['cri-tools']?.version ?? initialReleaseOf(host).packages['cri-tools'];
  return `v${installed.replace(/-.*$/, '')}`;
}

export const crictl: ShellCommand = (call) =>
  runUrfaveApp({ ...app, spec: { ...spec, version: versionOn(machineOf(call).host) } as UrfaveAppSpec }, call);
