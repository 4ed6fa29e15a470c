// The family `gen-storage`: create, bind, reclaim, expand and mount volumes.
import type { TaskFamily } from '../family.ts';
import { repairGoal, selectGoal } from './bind.ts';
import { classGoal } from './class.ts';
import { expandGoal } from './expand.ts';
import { reclaimGoal } from './lifecycle.ts';
import { mountGoal } from './mounts.ts';
import { rebindGoal } from './rebind.ts';
import { staticGoal } from './static.ts';

export const storageFamily: TaskFamily = {
  id: 'gen-storage',
  title: 'Storage',
  domain: 'storage',
  skills: ['storage-classes', 'volumes', 'access-modes', 'reclaim-policies', 'persistent-volumes'],
  checksOfSkills: {
    'storage-classes': ['class*', 'default'],
    'reclaim-policies': ['class*', 'retained', 'available'],
    'persistent-volumes': ['volume', 'bound', 'request', 'no-app', 'no-claim'],
    'access-modes': ['volume', 'bound'],
    volumes: ['rollout'],
  },
  goals: [staticGoal, classGoal, selectGoal, repairGoal, rebindGoal, reclaimGoal, expandGoal, mountGoal],
};
