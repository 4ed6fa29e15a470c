// The family `gen-network-policy`: write, extend, repair or choose NetworkPolicies.
import type { TaskFamily } from '../family.ts';
import { extendGoal, repairGoal, revokeGoal } from './change.ts';
import { chooseGoal } from './choose.ts';
import { connectGoal, isolateGoal, restrictGoal } from './create.ts';

export const networkPolicyFamily: TaskFamily = {
  id: 'gen-network-policy',
  title: 'NetworkPolicies',
  domain: 'services-networking',
  skills: ['network-policies', 'egress-policies', 'pod-connectivity'],
  checksOfSkills: {
    'pod-connectivity': ['rule-*'],
  },
  goals: [
    restrictGoal('ingress'),
    restrictGoal('egress'),
    isolateGoal,
    connectGoal,
    extendGoal,
    repairGoal,
    revokeGoal,
    chooseGoal,
  ],
};
