// The family `gen-workloads`: Pods and their controllers, configuration, rollouts and autoscaling.
import type { TaskFamily } from '../family.ts';
import { autoscaleGoal } from './autoscale.ts';
import { configFileGoal } from './configFile.ts';
import { configureGoal } from './configure.ts';
import { sidecarGoal } from './containers.ts';
import { createGoal } from './create.ts';
import { probesGoal } from './probes.ts';
import { resizeGoal } from './resize.ts';
import { rollbackGoal } from './rollback.ts';
import { updateGoal } from './rollouts.ts';
import { verticalAutoscaleGoal } from './verticalAutoscale.ts';

export const workloadsFamily: TaskFamily = {
  id: 'gen-workloads',
  title: 'Workloads',
  domain: 'workloads-scheduling',
  skills: [
    'deployments',
    'rollouts',
    'configmaps',
    'secrets',
    'autoscaling',
    'resources',
    'pods',
    'manifests',
    'probes',
    'jobs',
    'daemonsets-statefulsets',
  ],
  checksOfSkills: {
    manifests: ['basics', 'container', 'volume', 'variable', 'all-variables', 'directory', 'single-file'],
    rollouts: ['image', 'cause', 'strategy', 'type', 'revision', 'running', 'progress-deadline-seconds'],
    deployments: ['basics', 'replicas', 'revision-history-limit', 'min-ready-seconds'],
    resources: ['bounds', 'resource', 'limits'],
    configmaps: ['data', 'configured*', 'immutable', 'variable', 'all-variables', 'directory', 'single-file'],
  },
  goals: [
    ...(['Pod', 'Deployment', 'DaemonSet', 'StatefulSet', 'Job', 'CronJob'] as const).map(createGoal),
    configureGoal('ConfigMap'),
    configureGoal('Secret'),
    sidecarGoal,
    probesGoal,
    updateGoal,
    rollbackGoal,
    autoscaleGoal,
    verticalAutoscaleGoal,
    resizeGoal,
    configFileGoal,
  ],
};
