// Verifies an incident: it scores 0 untouched, the hints follow its faults one by one, and its solution scores 100.
import { readIncidentCatalog } from '#app/content/labs.ts';
import { ProofRuns } from '#app/proofs/runs.ts';
import { copyClusterState } from '#cluster/copy.ts';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { listNotices } from '#cluster/notices.ts';
import { fnv32 } from '#lib/sim/index.ts';
import { findOpenFault, findVisibleFault } from '#practice/diagnosis/incident/evidence.ts';
import { drawIncident } from '#practice/labs/incidents/draw.ts';
import type { Fault } from '#practice/labs/incidents/types.ts';
import {
  declaredReleaseOf,
  drawValues,
  generateIncident,
  type IncidentCatalog,
  type IncidentOptions,
  type Lab,
  type PlaceholderValues,
  withValues,
} from '#practice/labs/index.ts';
import { deployApplication } from '#practice/runner/incidents/application.ts';
import { injectIncident, scheduleJobs } from '#practice/runner/incidents/injection.ts';
import { type PreparedLabCluster, prepareLabCluster } from '#practice/runner/prepare.ts';
import { scoreLab } from '#practice/runner/score.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { findRevealingCommands, runVerification } from '#practice/walkthrough/verification.ts';
import { settledClusterState } from '../../../initialClusters.ts';

const deployedAt = '2026-11-21T09:30:00Z';

/** For the investigation, repair and verification. Less than the back-off of a container that has been crashing since the fault began. */
const maxRepairMs = 150_000;

export const passingScore = 66;

export type Incident = Lab & Required<Pick<Lab, 'incident'>>;

export function createIncident(options: IncidentOptions, catalog: IncidentCatalog = readIncidentCatalog()): Incident {
  const template = generateIncident(catalog, options);
  const lab = template && withValues(template, drawValues(template, 0));
  if (!lab?.incident) throw new Error(`no incident matches ${JSON.stringify(options)}`);
  return { ...lab, incident: lab.incident };
}

export const getFault = (id: string): Fault => readIncidentCatalog().faults.find((fault) => fault.id === id)!;

export const seedOfFault = (id: string): number => fnv32(id) % 1000;

/** An incident with only this fault. The seed selects the application, its names and the node. */
export function createIncidentWith(id: string, seed = seedOfFault(id)): Incident {
  const catalog = readIncidentCatalog();
  return createIncident({ level: 1, seed }, { ...catalog, faults: catalog.faults.filter((fault) => fault.id === id) });
}

/** The values of the placeholders in `createIncidentWith`. */
export const drawValuesOf = (fault: Fault, seed = seedOfFault(fault.id)): PlaceholderValues =>
  drawIncident({ ...readIncidentCatalog(), faults: [fault] }, { level: 1, seed })?.values ?? {};

const healthyClusters = new Map<string, PreparedLabCluster>();

/** Deploys each application once for each set of names. */
function prepareHealthyCluster({ incident: { manifest }, ...lab }: Incident): PreparedLabCluster {
  const key = `${lab.kubernetes} ${manifest}`;
  const known = healthyClusters.get(key);
  if (known) return known;
  const deployed = deployApplication(settledClusterState(lab.profile, deployedAt, declaredReleaseOf(lab)), manifest);
  scheduleJobs(deployed);
  const prepared = prepareLabCluster(lab, deployed);
  healthyClusters.set(key, prepared);
  return prepared;
}

export const healthyState = (lab: Incident): ClusterState => copyClusterState(prepareHealthyCluster(lab).state);

/** The snapshot of each incident whose faults have been injected. */
const snapshots = new WeakMap<Incident, PreparedLabCluster['before']>();

export function brokenState(lab: Incident): ClusterState {
  const state = healthyState(lab);
  snapshots.set(lab, injectIncident(state, lab.incident, prepareHealthyCluster(lab).before, lab.namespace));
  return state;
}

export function prepareIncident(lab: Incident): PreparedLabCluster {
  const state = brokenState(lab);
  return { ...prepareHealthyCluster(lab), state, before: snapshots.get(lab) as PreparedLabCluster['before'] };
}

/** The runs of the proofs that all labs have. */
export const createRuns = (lab: Incident): ProofRuns => new ProofRuns(lab, prepareIncident(lab));

/** The points, and one line for each finding. */
export function grade(lab: Incident, cluster: Cluster, checks = lab.checks): { points: number; findings: string[] } {
  const before = snapshots.get(lab) ?? prepareHealthyCluster(lab).before;
  const { points, results } = scoreLab({ ...lab, checks }, cluster, before, () => undefined);
  return {
    points,
    findings: results.flatMap(({ id, findings }) => findings.map((one) => `${id}: ${one.expected}: ${one.found}`)),
  };
}

export function gradeAfter(lab: Incident, state: ClusterState, script: string): ReturnType<typeof grade> {
  const cluster = new Cluster(copyClusterState(state), false);
  runScript(cluster, script);
  return grade(lab, cluster);
}

/** The checks of the ticket's symptoms. The others earn points only together with one of these. */
export const listGoals = ({ checks }: Incident): Lab['checks'] =>
  checks.filter((check) => !('kept' in check && check.kept));

/** A temporary repair removes the symptom, so the fault needs its own `verification`. */
function isRevealed(lab: Incident, state: ClusterState, repair: string): boolean {
  const verifyAfter = (script: string): ReturnType<typeof runVerification> => {
    const cluster = new Cluster(copyClusterState(state), false);
    runScript(cluster, script);
    return runVerification(lab, cluster.state);
  };
  return findRevealingCommands(lab, verifyAfter(lab.solution), verifyAfter(repair)).length > 0;
}

/** Events and log lines can outlive a repair that replaces no Pod and restarts nothing. */
function keepsEvidence(lab: Incident, state: ClusterState, repair: string): boolean {
  const cluster = new Cluster(copyClusterState(state), false);
  runScript(cluster, repair);
  return findOpenFault(cluster, lab.incident) !== undefined;
}

/** Returns the problems of the other repairs of an incident with one fault. */
function proveOtherRepairs(lab: Incident, state: ClusterState): string[] {
  const { also = [], wrong = [], temporary = [] } = lab.incident.faults[0] ?? {};
  const expectPoints = (
    scripts: readonly string[],
    isExpected: (points: number, findings: readonly string[]) => boolean,
  ): string[] =>
    scripts.flatMap((script) => {
      const { points, findings } = gradeAfter(lab, state, script);
      return isExpected(points, findings) ? [] : [`scores ${points}: ${[script, ...findings].join('\n')}`];
    });
  return [
    ...expectPoints(also, (points) => points === 100),
    ...also.flatMap((script) => (keepsEvidence(lab, state, script) ? `the hints stay on the fault: ${script}` : [])),
    ...expectPoints(wrong, (points) => points < passingScore),
    ...expectPoints(
      temporary,
      (points, findings) => points === 60 && findings.every((one) => one.startsWith('reboot: ')),
    ),
    ...temporary.flatMap((script) => (isRevealed(lab, state, script) ? [] : `no Verify step reveals: ${script}`)),
  ];
}

/** Returns the problems that were found. */
export function proveIncident(lab: Incident, state = brokenState(lab)): string[] {
  const problems = lab.incident.faults.length === 1 ? proveOtherRepairs(lab, state) : [];
  const cluster = new Cluster(state, false);
  const untouched = grade(lab, cluster, lab.incident.faults.length > 1 ? lab.checks : listGoals(lab));
  if (untouched.points > 0) problems.push(`scores ${untouched.points} untouched: ${untouched.findings.join('; ')}`);
  let open = lab.incident.faults;
  for (const [i, script] of lab.solution.split(/^(?=# Confirm what still fails)/m).entries()) {
    // The evidence of the first fault must be visible from the start.
    const found = (i === 0 ? findVisibleFault : findOpenFault)(cluster, lab.incident)?.id;
    const expected = open[0]?.id;
    const repaired = open.filter(({ repair }) => script.includes(repair.trim()));
    open = open.filter((fault) => !repaired.includes(fault));
    const startedAt = cluster.now;
    const { status, stdout, stderr } = runScript(cluster, script);
    const waited = cluster.now - startedAt;
    if (waited > maxRepairMs) problems.push(`the repair of ${expected} waits for ${Math.round(waited / 1000)} seconds`);
    // The solution first repairs a fault that hides the evidence of a lower one, and so do the hints.
    if (found !== expected && !repaired.some(({ id }) => id === found))
      problems.push(`the hints are about ${found}, not ${expected}:\n${stdout}${stderr}`);
    if (status !== 0) problems.push(`the repair of ${expected} failed: ${stderr}`);
  }
  // The hints and the grader would each simulate this on their own copy.
  cluster.advance(cluster.now + 30_000);
  const remaining = findOpenFault(cluster, lab.incident);
  if (remaining) problems.push(`the evidence of ${remaining.id} is still visible`);
  // A notice in a log would point at the cause.
  return [...problems, ...listNotices(cluster.state), ...grade(lab, cluster).findings];
}
