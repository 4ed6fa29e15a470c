// The shortest way to find each fault of an incident: the chain of `why`, once the faults before it are repaired.
import type { ClusterState } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import { deepEqual } from '#lib/json.ts';
import { repairFault } from '../diagnosis/incident/evidence.ts';
import { explainReportedSymptom, followSymptom } from '../diagnosis/why/symptom.ts';
import type { PlannedFault } from '../labs/index.ts';
import type { FaultChain } from './record.ts';

/** `state` is the start of the incident, and is modified. A fault has no chain if its symptom leads to another fault. */
export function traceFaults(state: ClusterState, faults: readonly PlannedFault[]): (FaultChain | null)[] {
  const chains: (FaultChain | null)[] = [];
  const base = workHostOf(state).name;
  for (const fault of faults) {
    const { steps, cause, command } = explainReportedSymptom(state, fault.symptom);
    const isLast = fault === faults.at(-1);
    if (!isLast && !repairFault(state, fault)) break;
    const isOwn = isLast || (cause && !deepEqual(followSymptom(state, fault.symptom).cause?.where, cause.where));
    const links = steps.map(({ text, host, command }) => ({ text, host: host === 'base' ? base : host, command }));
    chains.push(isOwn && links.length > 0 ? { symptom: command ?? null, steps: links, cause: cause ?? null } : null);
  }
  return chains;
}
