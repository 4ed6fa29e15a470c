// `kubectl rollout` support for DaemonSets, which are updated node by node.
import type { Json } from '#lib/json.ts';
import {
  controllerRevisionHistory,
  finishedStatus,
  type RolloutHandler,
  type RolloutStatus,
  requireRollingUpdate,
  waitingStatus,
} from '../rollout.ts';

function status(daemonSet: Json): RolloutStatus {
  requireRollingUpdate(daemonSet);
  const {
    observedGeneration = 0,
    updatedNumberScheduled = 0,
    desiredNumberScheduled = 0,
    numberAvailable = 0,
  } = daemonSet.status ?? {};
  const name = JSON.stringify(daemonSet.metadata.name);
  if ((daemonSet.metadata.generation ?? 0) > observedGeneration)
    return waitingStatus('Waiting for daemon set spec update to be observed...');

  const wait = (detail: string): RolloutStatus =>
    waitingStatus(`Waiting for daemon set ${name} rollout to finish: ${detail}...`);
  if (updatedNumberScheduled < desiredNumberScheduled)
    return wait(`${updatedNumberScheduled} out of ${desiredNumberScheduled} new pods have been updated`);
  if (numberAvailable < desiredNumberScheduled)
    return wait(`${numberAvailable} of ${desiredNumberScheduled} updated pods are available`);

  return finishedStatus(`daemon set ${name} successfully rolled out`);
}

export const daemonSetRollout: RolloutHandler = {
  resource: 'daemonsets.apps',
  status,
  ...controllerRevisionHistory,
  restartRefusal: () => undefined,
};
