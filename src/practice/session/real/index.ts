// Runs labs on a real cluster: sets them up in dedicated namespaces, grades them, and deletes their resources.

import type { Client } from '#kubernetes/client/index.ts';
import { errorMessage } from '#lib/errors.ts';
import { deepCopy } from '#lib/json.ts';
import {
  captureLabSnapshot,
  declaredReleaseOf,
  givenFilesOf,
  gradeOnRealCluster,
  hasValues,
  type Lab,
  type LabScore,
  prepareLab,
  selectRealClusterChecks,
  withValues,
} from '../../labs/index.ts';
import { type ClusterObjectRef, ensureLabRecord, type Opened, type RealCluster } from '../../progress/index.ts';
import { drawNextAttemptValues, requireLabById } from '../labs/selection.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';
import { dryRunLab } from './dryRun.ts';
import { attemptLabel, RealClusterGuard, readOnlyTransport } from './guard.ts';
import { formatObjectName, getClusterUid, planRealLab, type RealLabPlan } from './plan.ts';
import { awaitingServiceAccounts, clientOf, type RealServer, realWorld, requireResponses } from './world.ts';

export { formatObjectName, type RealLabPlan } from './plan.ts';
export { createRealClusterStore } from './sessionStore.ts';
export { listManualSteps } from './verification.ts';
export type { RealServer } from './world.ts';

/** Reports a progress message to the user. */
type ReportProgress = (text: string) => void;

/** How long to wait for deletion. A Namespace takes a while because its contents are deleted first. */
const deletionTimeout = 2 * 60_000;
const pollInterval = 500;

const isNamespace = ({ resource }: ClusterObjectRef): boolean => resource === 'namespaces';

export class RealLabs {
  /** `store` must be the separate session store for real-cluster labs. */
  constructor(private readonly store: SessionStore) {}

  get isOpen(): boolean {
    return this.store.readProgress().opened !== undefined;
  }

  /** Returns the open lab's ID, its cluster, and the objects that it created there. */
  opened(): RealCluster & Pick<Opened, 'lab'> {
    const { opened } = this.store.readProgress();
    if (!opened?.real)
      throw new SessionError(
        'No lab is in progress on a real cluster. Run `cka-lab start LAB --kubeconfig FILE` to start one.',
      );
    return { ...opened.real, lab: opened.lab };
  }

  /** Collects the information that the user needs before confirming. Does not modify the cluster. */
  plan(id: string, server: RealServer): RealLabPlan {
    const { opened } = this.store.readProgress();
    if (opened)
      throw new SessionError(
        `The lab ${opened.lab} is in progress on a real cluster. Run \`cka-lab stop\` to stop it and delete its resources.`,
      );
    const template = requireLabById(this.store, id);
    if (!template.anywhere)
      throw new SessionError(
        `${id} requires the simulated cluster. Run \`cka-lab labs --anywhere\` to list the labs that support a real cluster.`,
      );
    const values = hasValues(template) ? drawNextAttemptValues(this.store, template) : undefined;
    const lab = withValues(template, values ?? {});
    return planRealLab(
      lab,
      values,
      dryRunLab(lab, this.store.createCluster(lab.profile, declaredReleaseOf(lab))),
      server,
    );
  }

  /** Sets up the planned lab. If setup fails partway, the created objects are deleted. */
  prepare(
    { lab, values, setupObjects, taskObjects, uid }: RealLabPlan,
    server: RealServer,
    report: ReportProgress,
  ): void {
    const now = this.store.now();
    const real: RealCluster = {
      kubeconfig: server.kubeconfig,
      context: server.context,
      server: server.server,
      uid,
      attempt: `${lab.id.slice(0, 40)}.${now.toString(36)}`,
      setupObjects: setupObjects.filter(({ namespace }) => namespace === undefined),
      taskObjects,
    };
    // Saved before any object is created, so that `cka-lab stop` can clean up after an interrupted setup.
    this.store.changeProgress((draft) => {
      draft.opened = {
        lab: lab.id,
        startedAt: now,
        ...(values ? { values } : {}),
        hints: 0,
        before: { objects: {}, files: {} },
        real,
      };
    });
    try {
      const before = this.runSetup(lab, real, server, report);
      this.store.changeProgress((draft) => {
        if (draft.opened) Object.assign(draft.opened, { before, real: { ...real, isReady: true } });
        ensureLabRecord(draft, lab.id).attempts += 1;
      });
    } catch (error) {
      report(`Lab setup failed: ${errorMessage(error)}`);
      this.undo(server, report);
      throw new SessionError(`${lab.id} could not be started. The resources that it created were deleted.`);
    }
  }

  private undo(server: RealServer, report: ReportProgress): void {
    try {
      this.remove(server, report);
    } catch (error) {
      throw new SessionError(
        `Could not delete the lab's resources: ${errorMessage(error)}. Run \`cka-lab stop\` to try again.`,
      );
    }
  }

  private runSetup(lab: Lab, { attempt }: RealCluster, server: RealServer, report: ReportProgress): Opened['before'] {
    const fence = new RealClusterGuard(attempt);
    const world = realWorld(server, fence.around(awaitingServiceAccounts(server)), () => fence.created, report);
    // A `sleep` of the setup only ages the objects once the Pods have settled, which is not worth real time.
    prepareLab(lab, Object.create(world, { advance: { value: world.settle } }));
    const files = givenFilesOf(lab);
    this.store.writeWorkDirectory(lab.id, files);
    return deepCopy(
      captureLabSnapshot({ ...lab, checks: selectRealClusterChecks(lab).graded }, world, (path) => files[path]),
    );
  }

  /** Returns a read-only grader for this server, for use by Session.check. */
  graded(server: RealServer, report: ReportProgress): (lab: Lab, opened: Opened) => LabScore {
    const readOnly = readOnlyTransport(server.transport);
    return (lab, { before }) => {
      const { isReady, setupObjects } = this.recognize(clientOf(readOnly), server);
      if (!isReady)
        throw new SessionError(`The setup of ${lab.id} was interrupted. Run \`cka-lab stop\` to delete its resources.`);

      return requireResponses(readOnly, (transport) =>
        gradeOnRealCluster(
          lab,
          realWorld(server, transport, () => setupObjects),
          before,
          (path) => this.store.readFile(lab.id, path),
          (titles) => report(`Waiting for these checks: ${titles.join('; ')}.`),
        ),
      );
    };
  }

  /**
   * Deletes the objects that the open lab created and closes the lab. Returns the objects left in place because the lab
   * did not create them.
   */
  remove(server: RealServer, report: ReportProgress): ClusterObjectRef[] {
    const client = clientOf(server.transport);
    const { setupObjects, taskObjects, attempt } = this.recognize(client, server);

    // Delete Namespaces first, because their contents may use the cluster-scoped objects.
    const left = [...setupObjects.filter(isNamespace), ...setupObjects.filter((one) => !isNamespace(one))].filter(
      (one) => deleteIfOwned(client, one, attempt),
    );
    if (left.length > 0) report(`Deleting ${left.map(formatObjectName).join(', ')}...`);

    const last = server.now() + deletionTimeout;
    const isThere = ({ resource, name }: ClusterObjectRef): boolean =>
      client.find(resource, name)?.metadata.labels?.[attemptLabel] === attempt;
    while (left.some(isThere) && server.now() < last) server.sleep(pollInterval);
    for (const one of left.filter(isThere))
      report(`${formatObjectName(one)} is still terminating. It will be deleted when its finalizers complete.`);

    const stays = [...setupObjects, ...taskObjects].filter(
      (one) => !left.includes(one) && client.find(one.resource, one.name),
    );
    this.forget();
    return stays;
  }

  /** Closes the lab without contacting the cluster, which may no longer exist. */
  forget(): void {
    this.store.changeProgress((draft) => {
      delete draft.opened;
    });
  }

  /** Returns the open lab's cluster. Throws if the client is connected to a different one. */
  private recognize(client: Client, { context }: RealServer): RealCluster {
    const cluster = this.opened();
    if (getClusterUid(client) === cluster.uid) return cluster;
    throw new SessionError(
      `The context ${context} does not point to the cluster where the lab was started. If that cluster no longer exists, run \`cka-lab stop --keep\`.`,
    );
  }
}

/** Deletes an object if this attempt created it, using a UID precondition. Returns whether it was deleted. */
function deleteIfOwned(client: Client, { resource, name }: ClusterObjectRef, attempt: string): boolean {
  const found = client.find(resource, name);
  if (found?.metadata.labels?.[attemptLabel] !== attempt) return false;
  client.delete(resource, name, undefined, { preconditions: { uid: found.metadata.uid } });
  return true;
}
