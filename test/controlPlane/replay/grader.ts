// Grades a replayed task with the code of `cka-lab check`. Its requests block, so each task has its own process.
import { openRealServer } from '#app/remote/labs.ts';
import type { ObjectSelection, RecordedHistory } from '#kubernetes/client/index.ts';
import { errorMessage } from '#lib/errors.ts';
import { deepCopy } from '#lib/json.ts';
import { listInOwnNamespaces } from '#practice/labs/checks/scope.ts';
import { protects } from '#practice/labs/grade.ts';
import {
  captureLabSnapshot,
  gradeOnRealCluster,
  type Lab,
  type LabSnapshot,
  type RealClusterWorld,
  selectRealClusterChecks,
} from '#practice/labs/index.ts';
import { realWorld } from '#practice/session/real/world.ts';
import { canProvision } from '../provisioner.ts';
import { estimateFootprint } from './footprint.ts';
import type { ReplayTask } from './items.ts';

const maxSettleMs = 60_000;

export class RealGrader {
  private readonly world: RealClusterWorld;
  private lab: Lab;
  private before: LabSnapshot = { objects: {}, files: {} };
  /** Stands in for the simulator's history, which some checks need. It has only the start and the end. */
  private past: RecordedHistory | undefined;

  constructor(
    task: ReplayTask & { kubeconfig: string },
    private readonly log: (text: string) => void,
  ) {
    const server = openRealServer(task.kubeconfig);
    const own = estimateFootprint(task).namespaces.map((name) => ({ resource: 'namespaces', name }));
    this.world = realWorld(server, server.transport, () => own);
    this.world.record = (watched) => {
      this.past = { since: this.world.now, watched, begin: this.listVersions(watched), later: [] };
    };
    this.lab = { ...task.lab, checks: selectRealClusterChecks(task.lab).graded };
  }

  private listVersions(watched: readonly ObjectSelection[]): RecordedHistory['begin'] {
    const { client, now } = this.world;
    return watched.flatMap(({ resource, namespace }) =>
      client.list(resource, { namespace }).map((object) => ({ at: now, resource, object })),
    );
  }

  settle(): void {
    const { world } = this;
    const limit = world.now + maxSettleMs;
    // A Pod that waits for its volume is not scheduled yet, and so counts as settled.
    const isProvisioning = (): boolean => listInOwnNamespaces(world, 'persistentvolumeclaims').some(canProvision);
    try {
      world.settle(limit);
      while (world.now < limit && isProvisioning()) world.advance(world.now + 2000);
    } catch (error) {
      this.log(`Cannot wait for the Pods: ${errorMessage(error)}`);
    }
  }

  /** If the setup has stopped the API server, there is nothing to compare with, so only the goals are graded. */
  captureSnapshot(): void {
    try {
      this.before = deepCopy(captureLabSnapshot(this.lab, this.world, (path) => this.lab.files[path]));
    } catch (error) {
      this.log(`The protective checks are not graded: ${errorMessage(error)}`);
      this.lab = { ...this.lab, checks: this.lab.checks.filter((check) => !protects(check)) };
    }
  }

  /** Returns a line for each failed check. */
  grade(readUserFile: (path: string) => string | undefined): string[] {
    const past = this.past && { ...this.past, later: this.listVersions(this.past.watched) };
    // Every check gets its whole time, because the Pods of the task's namespaces are not all that it waits for.
    const world = Object.create(this.world, { isMoving: { value: () => true }, past: { value: past } });
    const { results } = gradeOnRealCluster(this.lab, world, this.before, readUserFile, () => {});
    this.log(`Graded checks: ${results.map(({ id }) => id).join(', ') || 'none'}`);
    return results.flatMap(({ id, findings: [first] }) =>
      first ? `the check ${id} expects ${first.expected}, and finds ${first.found}`.replace(/\s+/g, ' ') : [],
    );
  }
}
