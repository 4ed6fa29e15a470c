// The check that the Pods of a new workload run its current template.
import type { CheckCondition } from '../../labs/checks/condition.ts';
import type { NamedTarget, TaskCheck } from '../checks.ts';

export type WorkloadKind = 'Pod' | 'Deployment' | 'DaemonSet' | 'StatefulSet' | 'Job' | 'CronJob';

function expectRunning(kind: WorkloadKind, replicas: number): CheckCondition {
  if (kind === 'Deployment' || kind === 'StatefulSet')
    return { that: `rolloutComplete(object, ${replicas})`, expect: `${replicas} updated and available Pods` };
  if (kind === 'DaemonSet')
    return {
      that: 'rolloutComplete(object) && replicas(object).desired >= 2',
      expect: 'an updated and available Pod on each node that it must run on',
      found: 'describeRollout(object)',
    };
  const type = kind === 'Pod' ? 'Ready' : 'Complete';
  return { that: `hasCondition(object, "${type}")`, expect: `the condition ${type}=True` };
}

/** A CronJob is tested with a Job that is created from it. */
export function createRunningCheck(kind: WorkloadKind, target: NamedTarget, replicas: number): TaskCheck {
  const { name, namespace } = target;
  const job = `${name}-28800000`;
  const run = `kubectl create job ${job} -n ${namespace} --from=cronjob/${name}`;
  return {
    id: 'running',
    items: [1],
    needs: ['second-container', 'active-deadline-seconds', 'completions', 'parallelism', 'min-ready-seconds'],
    kind: 'converge',
    title: kind === 'CronJob' ? 'Its Jobs complete' : `The ${kind} ${kind === 'Job' ? 'completes' : 'is ready'}`,
    why: 'The API server accepts a manifest even if its containers cannot start, and old Pods keep their old settings.',
    weight: 15,
    ...target,
    ...(kind === 'CronJob' && {
      first: [{ run, expect: `CronJob ${name} in namespace ${namespace}`, found: 'it does not exist' }],
      resource: 'jobs.batch',
      name: job,
    }),
    hold: 3,
    conditions: [expectRunning(kind, replicas)],
  };
}
