// State shared by the kubeadm upgrade commands: the cluster's configuration and the versions that run on each node.

import type { ParsedFlags } from '#clients/cobra/index.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { Client } from '#kubernetes/client/index.ts';
import { imageTagOf } from '#lib/formats/imageReference.ts';
import { compareVersions } from '#lib/formats/versionOrder.ts';
import { groupPairs } from '#lib/groupPairs.ts';
import type { CommandCall } from '#linux/shell/index.ts';
import { getInstalledVersion } from './host.ts';
import type { InitConfiguration } from './phases/configuration.ts';
import { type KubeadmVersion, offsetMinorVersion, parseKubeadmVersion } from './phases/versions.ts';
import type { KubeadmWriteContext } from './writeContext.ts';

export interface UpgradeData extends KubeadmWriteContext {
  flags: ParsedFlags;
  config: InitConfiguration;
  client: Client;
  ignored: ReadonlySet<string>;
  isControlPlane: boolean;
}

/** Node names, grouped by version. */
export type NodesByVersion = ReadonlyMap<string, readonly string[]>;

function groupByVersion(pairs: readonly (readonly [version: string, node: string])[]): NodesByVersion {
  return groupPairs([...pairs].sort((a, b) => (a[0] + a[1] < b[0] + b[1] ? -1 : 1)));
}

/** Returns an image's tag. */

export const listComponentPods = (client: Client, component: string): KubeObject[] =>
  client.list('pods', { namespace: 'kube-system', labelSelector: `component=${component}` });

export const getComponentVersions = (client: Client, component: string): NodesByVersion =>
  groupByVersion(
    listComponentPods(client, component).map((pod) => [imageTagOf(pod.spec.containers[0].image), pod.spec.nodeName]),
  );

export const getKubeletVersions = (client: Client): NodesByVersion =>
  groupByVersion(
    client.list('nodes').map(({ metadata, status }) => [status?.nodeInfo?.kubeletVersion ?? '', metadata.name]),
  );

/** Returns the version of the newest API server. */
export function getClusterVersion(call: CommandCall, client: Client): KubeadmVersion {
  const all = [...getComponentVersions(client, 'kube-apiserver').keys()].flatMap(
    (text) => parseKubeadmVersion(text) ?? [],
  );
  return all.sort(compareVersions).at(-1) ?? offsetMinorVersion(getInstalledVersion(call), 0);
}
