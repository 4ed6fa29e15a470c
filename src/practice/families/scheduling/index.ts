// The family `gen-scheduling`: where Pods run, which resources they get, and what admission demands of them.
import type { TaskFamily } from '../family.ts';
import { divideGoal } from './divide.ts';
import { preferGoal, requireGoal } from './nodeRules.ts';
import { pendingGoal } from './pending.ts';
import { affinityGoal } from './podRules.ts';
import { securityGoal } from './podSecurity.ts';
import { priorityGoal } from './priority.ts';
import { quotaFitGoal } from './quotaFit.ts';
import { limitsGoal } from './quotas.ts';
import { spreadGoal } from './spread.ts';
import { taintGoal } from './taints.ts';

export const schedulingFamily: TaskFamily = {
  id: 'gen-scheduling',
  title: 'Scheduling and admission',
  domain: 'workloads-scheduling',
  skills: ['pod-placement', 'taints', 'resources', 'pod-security'],
  checksOfSkills: {
    taints: ['taint', 'rule'],
    'pod-placement': ['rule', 'rollout'],
    resources: ['request'],
  },
  goals: [
    requireGoal,
    preferGoal,
    taintGoal,
    pendingGoal,
    affinityGoal,
    spreadGoal,
    priorityGoal,
    securityGoal,
    limitsGoal,
    quotaFitGoal,
    divideGoal,
  ],
};
