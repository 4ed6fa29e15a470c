// The registry of task families.
import { clusterFamily } from './cluster/index.ts';
import type { TaskFamily } from './family.ts';
import { networkPolicyFamily } from './networkPolicy/index.ts';
import { packagingFamily } from './packaging/index.ts';
import { queriesFamily } from './queries/index.ts';
import { rbacFamily } from './rbac/index.ts';
import { routingFamily } from './routing/index.ts';
import { schedulingFamily } from './scheduling/index.ts';
import { servicesFamily } from './services/index.ts';
import { storageFamily } from './storage/index.ts';
import { workloadsFamily } from './workloads/index.ts';

// biome-ignore format: one family per line
const families: readonly TaskFamily[] = [
  clusterFamily,
  networkPolicyFamily,
  routingFamily,
  servicesFamily,
  workloadsFamily,
  rbacFamily,
  schedulingFamily,
  storageFamily,
  packagingFamily,
  queriesFamily,
];

/** A function, so that the families are loaded only by the commands that need them (build/chunks.mjs). */
export const listTaskFamilies = (): readonly TaskFamily[] => families;
