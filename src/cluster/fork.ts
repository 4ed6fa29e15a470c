// Opens a copy of a cluster for checks and experiments.
import { copyClusterState } from './copy.ts';
import { Cluster } from './index.ts';
import type { ClusterState } from './state.ts';

export const openClusterCopy = (state: ClusterState): Cluster => new Cluster(copyClusterState(state), false);
