// State shared by the phases of kubeadm join: the bootstrap credentials and the configuration fetched from the cluster.

import type { Client } from '#kubernetes/client/index.ts';
import type { ResolvedKubeconfig } from '#kubernetes/client/kubeconfig.ts';
import type { ShellProgram } from '#linux/shell/index.ts';
import { createKubeadmClient } from './client.ts';
import { discoverCluster } from './discovery.ts';
import { DryRunClient } from './dryRun.ts';
import { fetchInitConfiguration } from './fetchConfig.ts';
import type { JoinConfiguration } from './phases/commandConfigurations.ts';
import type { InitConfiguration } from './phases/configuration.ts';
import { wrapErrors } from './wrapErrors.ts';
import type { KubeadmWriteContext } from './writeContext.ts';

export interface JoinData extends KubeadmWriteContext {
  own: JoinConfiguration;
  ignored: ReadonlySet<string>;
  /** The connection details and credentials that this host uses until TLS bootstrap completes. */
  start?: ResolvedKubeconfig;
  config?: InitConfiguration;
}

/** Runs discovery on first use and caches the result. */
export function* getBootstrapKubeconfig(data: JoinData): ShellProgram<ResolvedKubeconfig> {
  data.start ??= yield* discoverCluster(data.call, data.own);
  return data.start;
}

/** Returns an API client that uses the bootstrap credentials. */
export function* createBootstrapClient(data: JoinData): ShellProgram<Client> {
  const client = createKubeadmClient(data.call, yield* getBootstrapKubeconfig(data));
  return data.isDry ? new DryRunClient(data.call, client) : client;
}

export function* getJoinInitConfiguration(data: JoinData): ShellProgram<InitConfiguration> {
  const { call, own } = data;
  if (!data.config) {
    const client = yield* createBootstrapClient(data);
    const found = wrapErrors('unable to fetch the kubeadm-config ConfigMap', () =>
      fetchInitConfiguration(call, client, 'preflight', { registration: false, endpoint: false }),
    );
    data.config = {
      ...found,
      nodeRegistration: own.nodeRegistration,
      ...(own.controlPlane ? { localAPIEndpoint: own.controlPlane.localAPIEndpoint } : {}),
    };
  }
  return data.config;
}
