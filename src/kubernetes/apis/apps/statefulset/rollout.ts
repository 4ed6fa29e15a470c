// `kubectl rollout` support for StatefulSets, which are updated Pod by Pod down to the partition.
import type { Json } from '#lib/json.ts';
import {
  controllerRevisionHistory,
  finishedStatus,
  type RolloutHandler,
  type RolloutStatus,
  requireRollingUpdate,
  waitingStatus,
} from '../rollout.ts';

function status({ metadata, spec, status: reported = {}, ...rest }: Json): RolloutStatus {
  requireRollingUpdate({ spec, ...rest });
  const {
    observedGeneration = 0,
    readyReplicas = 0,
    updatedReplicas = 0,
    currentReplicas = 0,
    updateRevision = '',
    currentRevision = '',
  } = reported;
  const { replicas = 0 } = spec;
  if (observedGeneration === 0 || (metadata.generation ?? 0) > observedGeneration)
    return waitingStatus('Waiting for statefulset spec update to be observed...');
  if (readyReplicas < replicas) return waitingStatus(`Waiting for ${replicas - readyReplicas} pods to be ready...`);

  const { rollingUpdate } = spec.updateStrategy;
  if (rollingUpdate) {
    const updated = replicas - (rollingUpdate.partition ?? replicas);
    if (updatedReplicas < updated)
      return waitingStatus(
        `Waiting for partitioned roll out to finish: ${updatedReplicas} out of ${updated} new pods have been updated...`,
      );
    return finishedStatus(`partitioned roll out complete: ${updatedReplicas} new pods have been updated...`);
  }

  if (updateRevision !== currentRevision)
    return waitingStatus(
      `waiting for statefulset rolling update to complete ${updatedReplicas} pods at revision ${updateRevision}...`,
    );

  return finishedStatus(
    `statefulset rolling update complete ${currentReplicas} pods at revision ${currentRevision}...`,
  );
}

export const statefulSetRollout: RolloutHandler = {
  resource: 'statefulsets.apps',
  status,
  ...controllerRevisionHistory,
  restartRefusal: () => undefined,
};
