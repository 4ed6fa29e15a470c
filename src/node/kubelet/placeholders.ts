// Decides which containers run a placeholder instead of their image, and what the placeholder serves.
import type { Container } from '#kubernetes/apis/types.ts';
import { parseImageReference } from '#lib/formats/imageReference.ts';
import type { HostState } from '#linux/host/index.ts';
import type { ContainerStartContext } from '../containers/index.ts';
import { resolveContainerPort } from './httpGet.ts';
import type { PodSyncContext } from './podSyncContext.ts';

/** Whether the node's copy of an image is a placeholder. */
export const hasPlaceholderImage = ({ images }: HostState, image: string): boolean =>
  images.some(({ names, isPlaceholder }) => isPlaceholder && names.includes(parseImageReference(image)?.name ?? image));

/** `kubectl create deployment` declares no port. Next to another container, these ports could be in use. */
const defaultPorts = [80, 8080];

export function configurePlaceholder(
  { pod, spec }: PodSyncContext,
  container: Container,
): NonNullable<ContainerStartContext['placeholder']> {
  const { name, ports = [], startupProbe, readinessProbe, livenessProbe, restartPolicy } = container;
  const probed = [startupProbe, readinessProbe, livenessProbe].flatMap((probe) => {
    const action = probe?.httpGet ?? probe?.tcpSocket ?? probe?.grpc;
    return action ? resolveContainerPort(container, action.port) : [];
  });
  const declared = ports.flatMap(({ containerPort, protocol = 'TCP' }) => (protocol === 'TCP' ? containerPort : []));
  const used = [...new Set([...declared, ...probed])].filter((port) => port > 0);
  const isInit = spec.initContainers?.some((each) => each.name === name) === true;
  const isInJob = pod.metadata.ownerReferences?.some(({ kind }) => kind === 'Job') === true;
  const isAlone = spec.containers.every((each) => each.name === name);
  return {
    ports: used.length === 0 && isAlone ? defaultPorts : used,
    exits: restartPolicy !== 'Always' && (isInit || isInJob),
  };
}

/** Ends the back-off of every image that could not be pulled. Returns the keys of the Pods to sync. */
export const retryImagePulls = ({ pods }: HostState): string[] =>
  Object.values(pods).flatMap(({ namespace, name, containers }) => {
    const slots = Object.values(containers).filter(({ waiting }) => /^(ErrImage|ImagePull)/.test(waiting.reason));
    for (const slot of slots) {
      slot.waiting = { reason: 'ContainerCreating' };
      delete slot.retryAt;
    }
    return slots.length > 0 ? `${namespace}/${name}` : [];
  });
