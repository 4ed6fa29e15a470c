// The family `gen-rbac`: grant, narrow, revoke, repair and audit permissions, and create identities.
import type { TaskFamily } from '../family.ts';
import { accountGoal } from './account.ts';
import { aggregateGoal } from './aggregate.ts';
import { bindGoal, grantGoal } from './grant.ts';
import { auditGoal, repairGoal } from './inspect.ts';
import { kubeconfigGoal } from './kubeconfig.ts';
import { narrowGoal, revokeGoal } from './reduce.ts';

export const rbacFamily: TaskFamily = {
  id: 'gen-rbac',
  title: 'RBAC and ServiceAccounts',
  domain: 'cluster-architecture',
  skills: ['rbac', 'service-accounts', 'kubeconfig'],
  checksOfSkills: {
    rbac: ['role', 'binding-*', 'allowed-*', 'scope'],
    'service-accounts': ['account', 'rollout', 'token', 'projected', 'identity', 'lifetime'],
  },
  goals: [
    grantGoal,
    bindGoal,
    aggregateGoal,
    narrowGoal,
    revokeGoal,
    repairGoal,
    auditGoal,
    accountGoal,
    kubeconfigGoal,
  ],
};
