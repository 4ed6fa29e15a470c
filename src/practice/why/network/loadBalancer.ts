// Explains a Service of the type LoadBalancer that has no external address.
import { runningInstalledComponents } from '#cluster/instances.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { showStatus } from '../status.ts';
import { kubectlCommand, locate, sentence, step } from '../steps.ts';
import type { Answer, WhyContext } from '../types.ts';

/** Only for an object that the user asks about, because such a Service still forwards its other addresses. */
export function explainPendingAddress(object: KubeObject, context: WhyContext): Answer | undefined {
  const { kind, metadata, spec, status } = object;
  if (kind !== 'Service' || spec.type !== 'LoadBalancer') return undefined;
  if (status?.loadBalancer?.ingress?.length || spec.externalIPs?.length) return undefined;
  const text = sentence('network.pendingAddress', { name: metadata.name });
  const steps = [step(text, kubectlCommand('get', object), '<pending>'), ...showStatus(object, context)];
  return runningInstalledComponents(context.cluster.state.hosts).includes('metallb-controller')
    ? { steps }
    : { steps, cause: { text: sentence('network.noLoadBalancer'), where: [locate(object, 'spec.type')] } };
}
