// Waits for a container to run and attaches to it. If it has already exited, prints its logs.

import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { notFound } from '#kubernetes/apimachinery/status.ts';
import type { Json } from '#lib/json.ts';
import type { KubectlCall, Program } from '../../call.ts';
import { watchNamed } from '../../watch.ts';
import { attachTo, resolveAttachTarget } from '../exec/attach.ts';
import { printContainerLog } from '../logs/consume.ts';

function stateOf({ status = {} }: Json, name: string): Json {
  const { initContainerStatuses = [], containerStatuses = [], ephemeralContainerStatuses = [] } = status;
  return [...initContainerStatuses, ...containerStatuses, ...ephemeralContainerStatuses].find(
    (each) => each.name === name,
  )?.state;
}

export function* waitAndAttach(call: KubectlCall, pod: KubeObject, container: string): Program<void> {
  const { name, namespace = '' } = pod.metadata;
  let seen = pod;
  const hasStarted = (object: Json | undefined): boolean => {
    if (!object) throw notFound({ group: '', resource: 'pods' }, '');
    seen = object;
    const state = stateOf(object, container);
    if (state?.running || state?.terminated) return true;
    if (!call.flags.bool('quiet') && state?.waiting?.message)
      call.printError(`Warning: container ${container}: ${state.waiting.message}`);
    return false;
  };
  yield* watchNamed(call, { mapping: call.factory.mapper().forArgument('pods'), namespace, name }, hasStarted);
  if (stateOf(seen, container).terminated) printContainerLog(call, { pod: seen, container }, {});
  else yield* attachTo(call, resolveAttachTarget(call, seen, container));
}
