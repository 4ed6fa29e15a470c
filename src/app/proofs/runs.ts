// Keeps the clusters that a lab's proofs produced, with the verdicts of their checks, so that a later proof neither
// runs a script nor grades a check again.

import { openClusterCopy } from '#cluster/fork.ts';
import type { Cluster, ClusterState } from '#cluster/index.ts';
import { type Finding, givenFilesOf, type Lab, type LabScore } from '#practice/labs/index.ts';
import { type PreparedLabCluster, scoreLab } from '#practice/session/index.ts';

type LabChecks = Lab['checks'];

/** One cluster to be graded. Do not change it after the first grading. */
export class ProofRun {
  /** The findings of each graded check, by ID. */
  private readonly findings = new Map<string, readonly Finding[]>();

  constructor(
    private readonly lab: Lab,
    readonly cluster: Cluster,
    readonly before: PreparedLabCluster['before'],
  ) {}

  grade(checks: LabChecks = this.lab.checks): LabScore & { failedChecks: LabChecks } {
    const files = givenFilesOf(this.lab);
    const score = scoreLab({ ...this.lab, checks }, this.cluster, this.before, (path) => files[path]);
    for (const { id } of checks) this.findings.set(id, score.results.find((each) => each.id === id)?.findings ?? []);
    return { ...score, failedChecks: checks.filter(({ id }) => this.hasFailed(id)) };
  }

  /** Returns the checks that fail, and grades only those without a verdict. */
  listFailures(checks: LabChecks = this.lab.checks): LabChecks {
    const ungraded = checks.filter(({ id }) => !this.findings.has(id));
    if (ungraded.length > 0) this.grade(ungraded);
    return checks.filter(({ id }) => this.hasFailed(id));
  }

  listFindings(checks: LabChecks = this.lab.checks): Finding[] {
    return this.listFailures(checks).flatMap(({ id }) => this.findings.get(id) ?? []);
  }

  /** False for a check that has not been graded. */
  hasFailed(checkId: string): boolean {
    return (this.findings.get(checkId) ?? []).length > 0;
  }
}

export class ProofRuns {
  /** The runs of scripts and of widened solutions, by the name of their proof. */
  readonly byName = new Map<string, ProofRun>();

  /** The lab's values must have been substituted. `start` is never changed. */
  constructor(
    readonly lab: Lab,
    readonly start: PreparedLabCluster,
  ) {}

  /** Creates a run on a copy of a state. */
  fork(state: ClusterState = this.start.state): ProofRun {
    return new ProofRun(this.lab, openClusterCopy(state), this.start.before);
  }
}
