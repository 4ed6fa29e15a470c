// Refreshes ConfigMap and Secret volumes from their sources at the Pod's next sync, and no earlier.
import { deepEqual } from '#lib/json.ts';
import { updateTask } from '../runtime/task.ts';
import { catchUpPod } from './catchUp.ts';
import { ifReachable, type PodSyncContext } from './podSyncContext.ts';
import { resumeProbes } from './probes.ts';
import { podSyncFingerprint } from './staleVolumes.ts';

/** Updates the volumes to the current contents of their sources. The files of a deleted source remain. */
export function syncVolumes(sync: PodSyncContext): void {
  const { record, pod, context } = sync;
  if (!record.outdated) return;
  // Up to now, the Pod's programs have read the old contents.
  catchUpPod(sync);
  for (const { run } of Object.values(record.containers))
    if (run?.past) updateTask(run, { past: { ...run.past, renewedAt: sync.now } });
  resumeProbes(sync);
  const gone = Object.entries(record.outdated.objects).filter(([source]) => {
    const [resource, name] = source.split('/') as [string, string];
    return !ifReachable(() => context.client.find(resource, name, pod.metadata.namespace));
  });
  if (gone.length === 0) delete record.outdated;
  else record.outdated = { pod: podSyncFingerprint(pod), objects: Object.fromEntries(gone) };
}

/** Syncs the volumes if the sync is due or the Pod itself has changed. */
export function syncVolumesIfDue(sync: PodSyncContext): void {
  const { record, pod, now, requeueTimes } = sync;
  if (!record.outdated) return;
  if ((record.outdated.until ?? now + 1) <= now || !deepEqual(podSyncFingerprint(pod), record.outdated.pod))
    syncVolumes(sync);
  if (record.outdated?.until) requeueTimes.push(record.outdated.until);
}
