// Proves the repairs that are proposed for a fault: each one that removes the symptom needs a verdict, and its score
// must agree with that verdict.

import { copyClusterState } from '#cluster/copy.ts';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import type { Json } from '#lib/json.ts';
import { findOpenFault } from '#practice/diagnosis/incident/evidence.ts';
import type { CandidateKind, CandidateVerdict, Fault } from '#practice/labs/incidents/types.ts';
import type { PlaceholderValues } from '#practice/labs/index.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { findContradiction } from '../observations.ts';
import { grade, type Incident, listGoals, passingScore } from '../proof.ts';
import type { CandidateRepair } from './candidate.ts';
import { proposeFileRepairs } from './files.ts';
import { proposeObjectRepairs } from './objects.ts';

/** A fault's own `candidates` take precedence. The other kinds depend on what is deleted, so each fault decides. */
const verdictsByKind: Partial<Record<CandidateKind, CandidateVerdict>> = {
  'delete-addition': { right: 'The healthy cluster did not have the setting.' },
  'roll-back': { right: 'The previous revision is the healthy one.' },
  'other-side': { right: 'Either side of a mismatch may be changed.' },
  'copy-file': { wrong: 'kubeadm and the packages do not update a copy.' },
  'delete-object': { wrong: 'The object has a purpose, which an adjusted one would still serve.' },
  'remove-probes': { wrong: 'Without probes, the next failure goes unnoticed.' },
  'remove-resources': { wrong: 'Without requests and limits, nothing reserves or bounds what the container uses.' },
  'skip-verification': { wrong: 'The client would send its credentials to any server.' },
  'admin-conf': { wrong: 'The component would have full access to the cluster.' },
};

/** Outlasts the longest back-off of a container. */
const settleMs = 330_000;

interface FaultSetup {
  fault: Fault;
  lab: Incident;
  values: PlaceholderValues;
  healthy: ClusterState;
  broken: ClusterState;
}

const listStored = ({ etcd }: ClusterState, resource: string): Json[] =>
  Object.entries(etcd.keys).flatMap(([key, { value }]) => (key.startsWith(`/registry/${resource}/`) ? [value] : []));

/** Omits the removal of probes if none fails, and a rollback if no Deployment has an earlier revision. */
function proposeRepairs({ healthy, broken }: FaultSetup): CandidateRepair[] {
  const hasFailingProbe = listStored(broken, 'events').some(({ reason, count }) => reason === 'Unhealthy' && count > 3);
  const owners = listStored(broken, 'replicasets').map(({ metadata }) => metadata.ownerReferences?.[0]?.uid);
  const hasHistory = new Set(owners).size < owners.length;
  return [...proposeObjectRepairs(healthy, broken), ...proposeFileRepairs(healthy, broken)].filter(
    ({ kind }) => (kind !== 'remove-probes' || hasFailingProbe) && (kind !== 'roll-back' || hasHistory),
  );
}

const listCandidates = (setup: FaultSetup, verdict: keyof CandidateVerdict): string[] =>
  proposeRepairs(setup)
    .filter(({ kind }) => (setup.fault.candidates[kind] ?? verdictsByKind[kind])?.[verdict])
    .map(({ script }) => script);

export const listWrongCandidates = (setup: FaultSetup): string[] => listCandidates(setup, 'wrong');

/** They are right only if they remove the symptom. */
export const listRightCandidates = (setup: FaultSetup): string[] => listCandidates(setup, 'right');

/** Returns undefined if the symptom remains. Most candidates are ruled out by the ticket's commands, without grading. */
function gradeCandidate(
  { fault, lab, values, broken }: FaultSetup,
  { script }: CandidateRepair,
): (ReturnType<typeof grade> & { keepsEvidence: boolean }) | undefined {
  const cluster = new Cluster(copyClusterState(broken), false);
  runScript(cluster, script);
  cluster.advance(cluster.now + settleMs);
  // The next Job is not due yet.
  if (fault.symptom !== 'job' && findContradiction(cluster.state, fault.observed, values) === undefined)
    return undefined;
  const result = grade(lab, cluster);
  const isUnsolved = listGoals(lab).some(({ id }) => result.findings.some((finding) => finding.startsWith(`${id}: `)));
  if (isUnsolved) return undefined;

  return { ...result, keepsEvidence: result.points === 100 && findOpenFault(cluster, lab.incident) !== undefined };
}

/** Returns the problems that were found. */
export function proveCandidates(setup: FaultSetup): string[] {
  const declared = setup.fault.candidates;
  const effective = proposeRepairs(setup).flatMap((candidate) => {
    const result = gradeCandidate(setup, candidate);
    return result ? [{ ...candidate, ...result }] : [];
  });
  const unused = Object.keys(declared).filter((name) => effective.every(({ kind }) => kind !== name));
  return [
    ...effective.flatMap(({ kind, script, points, findings }) => {
      const verdict = declared[kind] ?? verdictsByKind[kind];
      if (verdict && (verdict.right ? points === 100 : points < passingScore)) return [];
      const expected = verdict ? `is ${verdict.right ? 'right' : 'wrong'}` : 'has no verdict';
      return [`${kind} ${expected}, and scores ${points}:\n${[...findings, script].join('\n')}`];
    }),
    ...effective.flatMap(({ kind, script, keepsEvidence }) =>
      keepsEvidence ? `the evidence outlives the right repair ${kind}:\n${script}` : [],
    ),
    ...unused.map((kind) => `${kind} has a verdict, but no such candidate removes the symptom`),
  ];
}
