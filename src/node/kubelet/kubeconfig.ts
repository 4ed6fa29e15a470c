// Reads the kubeconfig of a program that runs on a host.
import { loadCurrentContext, type ResolvedKubeconfig } from '#kubernetes/client/kubeconfig.ts';
import { type HostState, readFile } from '#linux/host/index.ts';

/** The current context of the kubeconfig at `path`, or undefined if it cannot be read. */
export const readHostKubeconfig = (host: HostState, path: string | undefined): ResolvedKubeconfig | undefined =>
  loadCurrentContext(path, (file) => readFile(host, file));

/** Whether the kubelet was started without a kubeconfig, so that it runs only static Pods. */
export const isStandalone = (host: HostState): boolean => host.kubeletClient?.isStandalone === true;
