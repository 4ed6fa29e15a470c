// Applies firewalls, certificates and authorizers to the API server's requests to the kubelets.
import type { ApiServer } from '#kubernetes/apiserver/index.ts';
import { findConnectionFailure, type HostState, readFile } from '#linux/host/index.ts';
import type { KubeletCaller } from '#node/kubelet/index.ts';
import { recordLogRequest } from './observations.ts';
import { findRunningInstance, getProgramCommandLine } from './profiles/programs.ts';
import type { ClusterState } from './state.ts';

/** Describes the API server on the first of `hosts` that runs one as a client of the kubelets. */
export function createKubeletCaller(
  server: ApiServer,
  hosts: readonly HostState[],
  state: ClusterState,
): KubeletCaller | undefined {
  const running = findRunningInstance('kube-apiserver', hosts);
  if (!running) return undefined;
  const flags = getProgramCommandLine<'kube-apiserver'>(running);
  // client-go sends no certificate unless it also has the key.
  const certificatePath = flags.text('kubelet-client-key') && flags.text('kubelet-client-certificate');
  return {
    address: running.host.facts.address,
    authority: flags.file('kubelet-certificate-authority'),
    // client-go reloads a client certificate from its file.
    certificate:
      certificatePath && (readFile(running.host, certificatePath) ?? flags.file('kubelet-client-certificate')),
    dial: (from, ip, port) => findConnectionFailure(hosts, from, { ip, port }, server.options.now()),
    reportLogRequest: (node, isConnected) => recordLogRequest(state, running.host.name, node, isConnected),
    mayProxy: (user, verb, node) =>
      server.authorize({
        user,
        verb,
        isResource: true,
        path: '',
        group: '',
        resource: 'nodes',
        subresource: 'proxy',
        namespace: undefined,
        name: node,
      }).allowed,
  };
}
