// Deletes CertificateSigningRequests one hour after they are approved, denied or failed, or after a day pending.
import { parseTime } from '#lib/json.ts';
import { afterAwakeTime, type SleepHistory } from '#lib/sim/index.ts';
import { ignoreNotFound } from '../../apimachinery/status.ts';
import type { CertificateSigningRequest } from '../../apis/types.ts';
import type { Component } from '../../client/index.ts';
import { controllerCredential } from '../shared/identity.ts';

const resource = 'certificatesigningrequests.certificates.k8s.io';
const hour = 3_600_000;

function getDeletionTime({ metadata, status }: CertificateSigningRequest, sleeper: SleepHistory): number {
  const decided = (status?.conditions ?? []).filter((c) => ['Approved', 'Denied', 'Failed'].includes(c.type));
  const times: number[] = decided.map((c) => parseTime(c.lastUpdateTime ?? c.lastTransitionTime));
  return times.length > 0
    ? afterAwakeTime(sleeper, Math.min(...times), hour)
    : afterAwakeTime(sleeper, parseTime(metadata.creationTimestamp), 24 * hour);
}

export const certificateCleaner: Component = {
  name: 'certificatesigningrequest-cleaner-controller',
  credential: controllerCredential('certificate-controller'),
  watches: [{ resource }],
  reconcile(name, context) {
    const { client, now } = context;
    const object = client.find(resource, name);
    if (!object) return undefined;
    const due = getDeletionTime(object, context);
    if (now < due) return due;
    ignoreNotFound(() => client.delete(resource, name));
    return undefined;
  },
};
