// Maintains the desired number of Pods for each ReplicationController.
import { createReplicaController } from '../shared/replicas.ts';

export const replicationController = createReplicaController({
  name: 'replication-controller',
  resource: 'replicationcontrollers',
  apiVersion: 'v1',
  kind: 'ReplicationController',
  selects: (owner, labels) => {
    const required = Object.entries(owner.spec.selector ?? {});
    return required.length > 0 && required.every(([name, value]) => labels?.[name] === value);
  },
  countsTerminating: false,
});
