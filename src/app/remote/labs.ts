// Opens the user's labs that run on real clusters.

import { explainFailure } from '#clients/kubectl/errors.ts';
import { printable } from '#lib/formats/printable.ts';
import { createRealClusterStore, RealLabs, type RealServer, Session, SessionError } from '#practice/session/index.ts';
import { createDiskSessionStore, openSession } from '../session/diskSessionStore.ts';
import { sleep } from '../system/sleep.ts';
import { createRemoteConnection } from './connection.ts';

/** The cluster that the user selected on the command line. */
export interface ClusterSelection {
  kubeconfig?: string;
  context?: string;
}

export function openRealLabs(): { session: Session; labs: RealLabs } {
  const store = createRealClusterStore(createDiskSessionStore());
  return { session: new Session(store), labs: new RealLabs(store) };
}

/** Whether the open lab is on a real cluster. A simulated lab or exam takes precedence. */
export function isRealLabActive(): boolean {
  const here = openSession();
  return !here.exam.isRunning && !here.isOpen && openRealLabs().labs.isOpen;
}

/** Returns the session of the open lab. */
export const openActiveSession = (): Session => (isRealLabActive() ? openRealLabs().session : openSession());

/** Runs `action` and rethrows any failure as a one-line SessionError in kubectl's wording. */
export function withKubectlErrors<Result>(action: () => Result): Result {
  try {
    return action();
  } catch (error) {
    if (error instanceof SessionError) throw error;
    throw new SessionError(
      printable(explainFailure(error).text)
        .replace(/^error: /, '')
        .trim()
        .replace(/\s*\n\s*/g, ' '),
    );
  }
}

export function openRealServer(kubeconfig: string, context?: string): RealServer {
  return { ...createRemoteConnection(kubeconfig, context), now: () => Date.now(), sleep };
}

/**
 * Connects to the open lab's server, using the kubeconfig and context it was started with unless the user overrides
 * them.
 */
export function openServerOfLab(labs: RealLabs, { kubeconfig, context }: ClusterSelection): RealServer {
  const opened = labs.opened();
  return withKubectlErrors(() =>
    openRealServer(kubeconfig ?? opened.kubeconfig, context ?? (kubeconfig === undefined ? opened.context : undefined)),
  );
}
