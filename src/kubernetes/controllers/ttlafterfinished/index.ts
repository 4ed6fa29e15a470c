// Deletes finished Jobs after ttlSecondsAfterFinished. Mirrors pkg/controller/ttlafterfinished.
import { parseTime } from '#lib/json.ts';
import { afterAwakeTime } from '#lib/sim/index.ts';
import { splitKey } from '../../apimachinery/object.ts';
import { ignoreNotFound } from '../../apimachinery/status.ts';
import type { Job } from '../../apis/types.ts';
import type { Component } from '../../client/index.ts';
import { controllerCredential } from '../shared/identity.ts';

const resource = 'jobs.batch';

/** Returns the transition time of the Job's Complete or Failed condition, or NaN if it has not finished. */
const finishedAt = (job: Job): number =>
  parseTime(
    (job.status?.conditions ?? []).find((c) => (c.type === 'Complete' || c.type === 'Failed') && c.status === 'True')
      ?.lastTransitionTime,
  );

export const ttlAfterFinished: Component = {
  name: 'ttl-after-finished-controller',
  credential: controllerCredential('ttl-after-finished-controller'),
  watches: [{ resource }],
  reconcile(key, context) {
    const { client, now } = context;
    const { namespace, name } = splitKey(key);
    const job = client.find(resource, name, namespace);
    const seconds = job?.spec.ttlSecondsAfterFinished;
    if (!job || job.metadata.deletionTimestamp || seconds === undefined || seconds === null) return undefined;

    const due = afterAwakeTime(context, finishedAt(job), seconds * 1000);
    if (Number.isNaN(due)) return undefined;
    if (now < due) return due;

    ignoreNotFound(() =>
      client.delete(resource, name, namespace, {
        propagationPolicy: 'Foreground',
        preconditions: { uid: job.metadata.uid ?? '' },
      }),
    );

    return undefined;
  },
};
