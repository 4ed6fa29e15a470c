// Resolves the target Pod for exec, attach and port-forward.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { hasLength } from '#lib/tuples.ts';
import { CommandError, type KubectlCall, type Program } from '../../call.ts';
import { comparePodsByActivity, isPod, waitForPodsOf } from '../../pods.ts';
import { buildResources, type ResourceBuilderOptions, type ResourceInfo } from '../../resources/index.ts';

/** Resolves exactly one object. A name without a type refers to a Pod. */
export function* findSingleResource(
  call: KubectlCall,
  options: Pick<ResourceBuilderOptions, 'args' | 'files'>,
  errorMessage: string,
): Program<ResourceInfo> {
  const { args = [] } = options;
  const podNames = args.length === 1 ? { resourceNames: { resource: 'pods', names: args } } : {};
  const infos = (yield* buildResources(call, {
    ...options,
    ...podNames,
    flatten: true,
    continueOnError: true,
  })).infos();
  if (!hasLength(infos, 1)) throw new CommandError(errorMessage);
  return infos[0];
}

/** Returns the object if it is a Pod, and otherwise the best of its Pods. */
export function* findAttachablePod(call: KubectlCall, info: ResourceInfo): Program<KubeObject> {
  if (isPod(info)) return info.object;
  const pods = yield* waitForPodsOf(
    call,
    info,
    comparePodsByActivity,
    call.flags.duration('pod-running-timeout'),
    'cannot attach to',
  );
  return pods[0] as KubeObject;
}

export function assertPodNotCompleted(pod: KubeObject, action: string): void {
  const { phase } = pod.status ?? {};
  if (phase === 'Succeeded' || phase === 'Failed')
    throw new CommandError(`cannot ${action} a completed pod; current phase is ${phase}`);
}
