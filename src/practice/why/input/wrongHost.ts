// Explains a command that fails because it needs a file of the control plane node, and ran on another host.

import { allMachines, workHostOf } from '#cluster/state.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { type HostState, readFile } from '#linux/host/index.ts';
import { listControlPlaneHosts } from '../hosts/components.ts';
import { joinSentences } from '../objects.ts';
import { sentence, step } from '../steps.ts';
import type { Answer, CommandTrace, WhyContext } from '../types.ts';
import { inCommand } from './proposals.ts';

const systemFile = /^\/(etc|var|usr|run|opt\/cni)\//;
const controlPlaneFile =
  /^\/etc\/kubernetes\/(pki\/(?!ca\.crt$)|manifests\/(kube-|etcd)|(admin|super-admin|scheduler|controller-manager)\.conf$)|^\/var\/lib\/etcd\//;

/** Returns whether the absence of the file is normal on this host, and has caused the error. */
function isNeededElsewhere(path: string, host: HostState, trace: CommandTrace, { cluster }: WhyContext): boolean {
  // Without a kubeconfig, kubectl connects to this address.
  if (path.endsWith('/.kube/config'))
    return host !== workHostOf(cluster.state) && trace.output.includes('localhost:8080');

  // A worker node has its own copy of the other system files, so their absence is a fault.
  return trace.output.includes(path) && (controlPlaneFile.test(path) || !systemFile.test(path));
}

export function findWrongHost(trace: CommandTrace, context: WhyContext): Answer | undefined {
  const [program, verb] = trace.effects?.error?.program?.argv ?? [];
  const isKubeadm = program === 'kubeadm';
  // A new control plane node needs copies of these files.
  if (!program || (isKubeadm && (verb === 'init' || verb === 'join'))) return undefined;

  const { state } = context.cluster;
  const nodes = listControlPlaneHosts(context);
  for (const { host: name, path } of trace.lookups ?? []) {
    const host = allMachines(state).find((each) => each.name === name);
    if (!host || nodes.includes(host) || !isNeededElsewhere(path, host, trace, context)) continue;

    const node = readFile(host, path) === undefined && nodes.find((each) => readFile(each, path) !== undefined);
    if (!node) continue;

    const params = { host: host.name, node: node.name, path };
    const isUpgrade = isKubeadm && verb === 'upgrade' && state.hosts.includes(host);
    const text = joinSentences(
      sentence('slips.wrongHost', params),
      isUpgrade ? sentence('slips.upgradeNode') : undefined,
    );
    return {
      steps: [step(sentence('slips.onControlPlane', params), `sudo ls -l ${quoteWord(path)}`, path, node.name)],
      cause: { text, where: [inCommand] },
    };
  }
  return undefined;
}
