// What the checks for harm compare with: the healthy cluster, and the API objects after the faults were injected.

import { ApiError } from '#kubernetes/apimachinery/status.ts';
import { ConnectionRefusedError } from '#kubernetes/client/index.ts';
import { deepEqual } from '#lib/json.ts';
import { packBaseline, unpackBaseline } from '../../checks/baseline.ts';
import type { RbacState } from '../../checks/permissions/state.ts';
import { readTrafficBaseline, type TrafficBaseline } from '../../checks/traffic/compare.ts';
import type { LabCluster } from '../../labCluster.ts';
import type { LabSnapshot } from '../../snapshot.ts';
import { listStoredFiles, type StoredFile } from './data.ts';
import { readPermissions } from './safeguards/access.ts';
import { type ComponentBaseline, readComponentBaseline } from './safeguards/components.ts';
import { type FileModeBaseline, readFileModeBaseline } from './safeguards/fileModes.ts';
import { type ClusterInventory, readInventory } from './safeguards/inventory.ts';
import { type NamespaceLimit, readLimits } from './safeguards/limits.ts';
import { readWorkloads, type WorkloadSafeguards } from './safeguards/workloads.ts';
import type { HealthTarget } from './target.ts';
import { type ApplicationObject, readApplicationObjects } from './workarounds/objects.ts';

/** The safeguards that a fault can add to or modify. */
interface ApiSafeguards {
  permissions: RbacState;
  traffic: TrafficBaseline;
  limits: NamespaceLimit[];
  inventory: ClusterInventory;
  /** Missing in the baselines of earlier releases. */
  application?: ApplicationObject[];
}

interface HealthyBaseline extends ApiSafeguards {
  components: ComponentBaseline;
  fileModes: FileModeBaseline;
  workloads: WorkloadSafeguards[];
  storedFiles: StoredFile[];
}

export interface IncidentBaseline {
  healthy: HealthyBaseline;
  /** Before the first fault. It has the distractions, which a user may remove. */
  distracted: ApiSafeguards;
  /** After the last fault that left the API server running. */
  broken: ApiSafeguards;
}

const readApiSafeguards = (world: LabCluster, namespace: string): ApiSafeguards => ({
  permissions: readPermissions(world),
  traffic: readTrafficBaseline(world),
  limits: readLimits(world, namespace),
  inventory: readInventory(world, namespace),
  application: readApplicationObjects(world, namespace),
});

export const readHealthyBaseline = (world: LabCluster, target: HealthTarget): HealthyBaseline => ({
  ...readApiSafeguards(world, target.namespace),
  components: readComponentBaseline(world),
  fileModes: readFileModeBaseline(world),
  workloads: readWorkloads(world, target.namespace),
  storedFiles: listStoredFiles(world),
});

/** Returns the snapshot with the state after a stage of the injection, or unchanged if the API server is down. */
export function recordInjection(
  before: LabSnapshot,
  stage: 'distracted' | 'broken',
  world: LabCluster,
  namespace: string,
): LabSnapshot {
  try {
    return {
      ...before,
      baselines: { ...before.baselines, [stage]: packBaseline(readApiSafeguards(world, namespace)) },
    };
  } catch (error) {
    if (error instanceof ConnectionRefusedError || error instanceof ApiError) return before;
    throw error;
  }
}

/** The entries of the healthy cluster, and those that the faults added. */
export function listRequired<Entry>(
  { healthy, distracted, broken }: IncidentBaseline,
  entriesOf: (state: ApiSafeguards) => readonly Entry[],
  isKept: (entry: Entry) => boolean = () => true,
): Entry[] {
  const added = entriesOf(broken).filter((entry) => !entriesOf(distracted).some((other) => deepEqual(entry, other)));
  return [...entriesOf(healthy), ...added.filter(isKept)];
}

/** Returns undefined for an incident that an earlier release generated. */
export function loadIncidentBaseline(before: LabSnapshot): IncidentBaseline | undefined {
  const healthy = unpackBaseline<HealthyBaseline>(before, 'safeguards');
  if (!healthy) return undefined;
  const distracted = unpackBaseline<ApiSafeguards>(before, 'distracted') ?? healthy;
  return { healthy, distracted, broken: unpackBaseline<ApiSafeguards>(before, 'broken') ?? distracted };
}
