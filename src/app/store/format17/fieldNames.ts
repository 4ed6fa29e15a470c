// Gives the saved fields of a cluster the names that the code uses.
import { allMachines } from '#cluster/state.ts';
import { isObject, type Json, mapValues } from '#lib/json.ts';
import { renameFields } from '#lib/renameFields.ts';
import type { Migration } from '../savedKinds.ts';

const hostFields = {
  dropInFolders: 'dropInDirectories',
  left: 'detachedProcesses',
  portals: 'staleServiceRules',
  toldCordon: 'reportedUnschedulable',
  toldStart: 'reportedStart',
};

const runFields = {
  asked: 'pendingLogLines',
  fixed: 'subPathFiles',
  kept: 'areWritesCopied',
  standings: 'apiStatuses',
  taken: 'portsInUse',
};

/** Converts the flows, captured packets, file statuses and memory statistics anywhere in a value that has no type. */
function convertRecorded(value: Json): Json {
  if (Array.isArray(value)) return value.map(convertRecorded);
  if (!isObject(value)) return value;

  const copy: Json = mapValues(value, convertRecorded);
  if (copy.asked?.ip !== undefined) renameFields(copy, { asked: 'destination', again: 'retransmittedAfter' });
  if (copy.talk?.exchanges) renameFields(copy, { talk: 'flow' });
  if (Array.isArray(copy.heard)) renameFields(copy, { heard: 'exchanges' });
  if (typeof copy.taken === 'number') renameFields(copy, { taken: 'total' in copy ? 'used' : 'diskUsage' });
  return copy;
}

function convertRun(run: Json): void {
  renameFields(run, runFields);
  if (run.memory?.fakeCertificate !== undefined) renameFields(run.memory, { taken: 'pathOwners' });

  const { past } = run;
  if (!past?.heard) return;
  past.inputs = { values: convertRecorded(past.heard.answers), order: past.heard.order };
  delete past.heard;
}

function convertHost(host: Json): void {
  renameFields(host, hostFields);
  if (host.captures) host.captures = convertRecorded(host.captures);

  // A file is replaced, never modified.
  const directories = [host.files, ...(host.kernel?.mounts ?? []).map(({ beneath }: Json) => beneath)];
  for (const files of directories)
    for (const path in files) if ('taken' in files[path]) files[path] = convertRecorded(files[path]);

  for (const pod of Object.values<Json>(host.pods)) {
    renameFields(pod, { taken: 'kubeletStart' });
    for (const slot of Object.values<Json>(pod.containers)) {
      renameFields(slot, { again: 'mustRestart' });
      for (const run of [slot.run, slot.last]) if (run) convertRun(run);
    }
  }
}

export const renameClusterFields: Migration = {
  cluster(state) {
    for (const host of allMachines(state)) convertHost(host);

    renameFields(state, { overheard: 'trafficLog' });
    if (state.trafficLog) {
      renameFields(state.trafficLog, { talks: 'flows' });
      state.trafficLog.flows = convertRecorded(state.trafficLog.flows);
    }
    return state;
  },
};
