// Selects the containers whose logs are read.

import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import type { KubectlCall } from '../../call.ts';
import {
  annotatedContainer,
  containersOf,
  defaultedContainerMessage,
  findContainerByName,
  hasSeveralContainers,
  requireContainer,
} from '../../pods.ts';

export interface ContainerLogStream {
  pod: KubeObject;
  container: string;
}

export interface LogContainerSelection {
  /** '' selects the Pod's default container. */
  container: string;
  /** --all-containers */
  all: boolean;
  /** Suppresses the "Defaulted container" message. */
  quiet: boolean;
}

function chooseContainer(call: KubectlCall, pod: KubeObject, { container, quiet }: LogContainerSelection): string {
  if (container) return container;
  const annotated = annotatedContainer(pod);
  if (annotated && findContainerByName(pod, annotated)) return annotated;
  if (annotated) call.printError(`Default container name ${goQuote(annotated)} not found in pod ${pod.metadata.name}`);
  if (hasSeveralContainers(pod) && !quiet) call.printError(defaultedContainerMessage(pod));
  return pod.spec.containers[0].name;
}

export function selectLogStreams(
  call: KubectlCall,
  pod: KubeObject,
  selection: LogContainerSelection,
): ContainerLogStream[] {
  if (selection.all)
    return containersOf(pod, 'initContainers', 'containers', 'ephemeralContainers').map(({ spec }) => ({
      pod,
      container: spec.name,
    }));
  const container = chooseContainer(call, pod, selection);
  requireContainer(pod, container);
  return [{ pod, container }];
}
