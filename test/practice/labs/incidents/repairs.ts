// Grades handwritten repairs of an incident with one fault.
import { readIncidentCatalog } from '#app/content/labs.ts';
import type { ClusterState } from '#cluster/index.ts';
import { brokenState, createIncident, type grade, gradeAfter, type Incident } from './proof.ts';

const catalog = readIncidentCatalog();

/** An incident with the first names of an application. */
export function incidentOf(application: string, fault: string): Incident {
  const applications = catalog.applications
    .filter(({ id }) => id === application)
    .map((each) => ({ ...each, names: each.names.slice(0, 1) }));
  const faults = catalog.faults.filter(({ id }) => id === fault);
  return createIncident({ level: 1, seed: 1 }, { ...catalog, applications, faults });
}

const incidents = new Map<string, { lab: Incident; state: ClusterState }>();

/** `REPAIR` in the script stands for the fault's own repair. */
export function gradeRepair(application: string, fault: string, script: string): ReturnType<typeof grade> {
  const key = `${application} ${fault}`;
  const lab = incidents.get(key)?.lab ?? incidentOf(application, fault);
  const state = incidents.get(key)?.state ?? brokenState(lab);
  incidents.set(key, { lab, state });
  return gradeAfter(lab, state, `set -e\n${script.replace('REPAIR', () => lab.incident.faults[0]?.repair ?? '')}`);
}

export const patch = (object: string, op: string, path: string, value?: unknown): string =>
  `kubectl patch ${object} --type=json -p '${JSON.stringify([{ op, path, value }])}'`;

export const container = '/spec/template/spec/containers/0';
export const manifests = '/etc/kubernetes/manifests';
export const waitForApi = 'sleep 60; until kubectl get nodes; do sleep 5; done';

export const editCorefile = (expression: string): string =>
  `kubectl get cm coredns -n kube-system -o yaml | sed '${expression}' | kubectl replace -f -
  kubectl rollout restart deployment coredns -n kube-system`;
