// Turns the placeholders for images that are not simulated on or off.
import { retryImagePulls } from '#node/kubelet/placeholders.ts';
import type { Cluster } from './index.ts';

/** A placeholder that is running stays until its container restarts. */
export function setPlaceholders(cluster: Cluster, isOn: boolean): void {
  if (!isOn) {
    delete cluster.state.hasPlaceholders;
    return;
  }
  cluster.state.hasPlaceholders = true;
  for (const host of cluster.state.hosts) cluster.touch(host.name, retryImagePulls(host));
}
