// The settings of each kind of workload that a task can require. Their values are never the defaults.
import { expectThat } from '../checks.ts';
import type { TaskDraw } from '../draw.ts';
import type { Setting } from '../requirements.ts';
import { code } from '../text.ts';

/** Rules out fields that take precedence over a setting. */
const overriddenBy = (...paths: string[]): NonNullable<Setting['conflict']> => ({
  condition: expectThat(
    paths.map((path) => `!has(object.${path})`).join(' && '),
    'no field that overrides this setting',
    paths.join(' or '),
  ),
});

export function drawRolloutSettings(draw: TaskDraw): Setting[] {
  const seconds = draw.pick([3, 5]);
  const revisions = draw.int(2, 5);
  const deadline = draw.pick([120, 180, 300]);
  return [
    {
      path: 'spec.minReadySeconds',
      value: seconds,
      step: `Count a new Pod as available only after it has been ready for ${seconds} seconds.`,
      title: 'New Pods become available after the required time',
      why: '`minReadySeconds` keeps a rollout from continuing with Pods that crash soon after they start.',
    },
    {
      path: 'spec.revisionHistoryLimit',
      value: revisions,
      step: `Keep ${revisions} old revisions for rollbacks.`,
      title: 'The required number of revisions is kept',
      why: '`revisionHistoryLimit` determines how far back a workload can be rolled back.',
    },
    {
      path: 'spec.progressDeadlineSeconds',
      value: deadline,
      step: `Report a rollout as failed after ${deadline / 60} minutes without progress.`,
      title: 'A stalled rollout is reported in time',
      why: 'After `progressDeadlineSeconds`, the condition Progressing becomes False.',
      wrong: [deadline * 60, 'The deadline has the wrong unit.'],
    },
  ];
}

/** `spec` is the path of the JobSpec. */
export function drawJobSettings(draw: TaskDraw, spec: string): Setting[] {
  const retries = draw.int(2, 4);
  const deadline = draw.pick([90, 120, 240]);
  const hours = draw.int(6, 12);
  return [
    {
      path: `${spec}.backoffLimit`,
      value: retries,
      step: `Mark a Job as failed after ${retries} retries.`,
      title: 'The number of retries is limited',
      why: '`backoffLimit` is the number of retries, and defaults to 6.',
      wrong: [retries + 1, '`backoffLimit` is off by one. It counts the retries, and not the first attempt.'],
      conflict: overriddenBy(`${spec}.podFailurePolicy`, `${spec}.backoffLimitPerIndex`),
    },
    {
      path: `${spec}.activeDeadlineSeconds`,
      value: deadline,
      step: `Terminate a Job that is still active after ${deadline} seconds.`,
      title: 'The Job has a time limit',
      why: '`activeDeadlineSeconds` limits the whole Job only in the spec of the Job. In the Pod template, it limits each Pod.',
    },
    ...(spec === 'spec'
      ? []
      : [
          {
            path: `${spec}.ttlSecondsAfterFinished`,
            value: hours * 3600,
            step: `Delete each Job automatically ${hours} hours after it finishes.`,
            title: 'Finished Jobs are deleted after the required time',
            why: '`ttlSecondsAfterFinished` deletes a finished Job and its Pods, unless a history limit has already done so.',
            conflict: {
              condition: {
                that: 'object.spec.successfulJobsHistoryLimit > 0 && object.spec.failedJobsHistoryLimit > 0',
                expect: 'history limits that keep a finished Job until then',
                found: '"a history limit of 0"',
              },
              mistake: {
                fields: { spec: { failedJobsHistoryLimit: 0 } },
                comment: 'You also set a history limit of 0, which deletes a Job as soon as it finishes.',
              },
            },
          },
        ]),
  ];
}

export function drawParallelSettings(draw: TaskDraw): Setting[] {
  const completions = draw.int(3, 4);
  return [
    {
      path: 'spec.completions',
      value: completions,
      step: `Require ${completions} Pods to complete successfully.`,
      title: 'The Job needs the required number of completions',
      why: '`completions` is the number of Pods that must succeed.',
      conflict: overriddenBy('spec.successPolicy'),
    },
    {
      path: 'spec.parallelism',
      value: 2,
      step: 'Run two Pods at a time.',
      title: 'Pods run in parallel',
      why: '`parallelism` is the number of Pods that run at the same time.',
      wrong: [completions, "The Job's `parallelism` runs all Pods at the same time."],
    },
  ];
}

export function drawCronSettings(draw: TaskDraw): Setting[] {
  const skips = draw.chance();
  const count = draw.int(4, 7);
  const zone = draw.pick(['Europe/Berlin', 'Asia/Tokyo']);
  return [
    {
      path: 'spec.concurrencyPolicy',
      value: skips ? 'Forbid' : 'Replace',
      step: `If the previous Job is still running, ${skips ? 'skip the new run' : 'cancel it and start the new one'}.`,
      title: 'Jobs do not overlap',
      why: 'The `concurrencyPolicy` Forbid skips the new Job, and Replace deletes the running one.',
      wrong: [
        skips ? 'Replace' : 'Forbid',
        'The CronJob has the other one of the concurrency policies Forbid and Replace.',
      ],
    },
    {
      path: 'spec.successfulJobsHistoryLimit',
      value: count,
      step: `Keep up to ${count} successful Jobs in the history.`,
      title: 'The required number of successful Jobs is kept',
      why: '`successfulJobsHistoryLimit` defaults to 3, and older Jobs are deleted with their logs.',
      conflict: {
        // The task may itself require a limit of six hours or more.
        condition: expectThat(
          'object.spec.jobTemplate.spec.?ttlSecondsAfterFinished.orValue(21600) >= 21600',
          'finished Jobs that stay in the history',
          'a short ttlSecondsAfterFinished',
        ),
      },
    },
    {
      path: 'spec.timeZone',
      value: zone,
      step: `Interpret the schedule in the time zone ${code(zone)}.`,
      title: 'The schedule uses the required time zone',
      why: 'Without `timeZone`, a schedule uses the time zone of kube-controller-manager.',
    },
  ];
}

export const onDeleteSetting: Setting = {
  path: 'spec.updateStrategy.type',
  value: 'OnDelete',
  step: 'Apply future template changes to a Pod only when it is deleted manually.',
  title: 'Pods are not updated automatically',
  why: 'With the `updateStrategy` OnDelete, the controller does not replace running Pods.',
  wrong: ['RollingUpdate', 'The DaemonSet has the default update strategy, which replaces the Pods automatically.'],
};

export const parallelPodsSetting: Setting = {
  path: 'spec.podManagementPolicy',
  value: 'Parallel',
  step: 'Start all Pods at the same time instead of one after another.',
  passage: 'statefulsets#common-mistakes',
  title: 'The Pods start at the same time',
  why: 'The default `podManagementPolicy` waits for each Pod to be ready before it creates the next one.',
  wrong: ['OrderedReady', 'The StatefulSet has the default policy, which starts the Pods in order.'],
};
