// Switches between the sandbox and the temporary cluster of a tutorial that names a profile. As during a lab, the
// sandbox is backed up meanwhile. Call these functions in a transaction.
import type { ClusterState } from '#cluster/index.ts';
import type { Tutorial } from '../../labs/index.ts';
import type { SavedTerminalState } from '../../progress/index.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';
import { loadOrPrepareStart } from '../starts/setup.ts';

const storageKeyOf = (id: string): string => `tutorial-${id}`;

export function enterTutorialCluster(
  store: SessionStore,
  { id }: Tutorial,
  state: ClusterState,
  terminal?: SavedTerminalState,
): void {
  if (store.readProgress().opened || store.readExam())
    throw new SessionError('A lab or an exam is in progress. Finish or stop it before you open this tutorial.');
  store.enter(state);
  store.changeProgress((draft) => {
    draft.tutorialCluster = { id, ...(terminal && { terminal }) };
    delete draft.tutorialTerminals?.[id];
  });
}

export function enterNewTutorialCluster(store: SessionStore, tutorial: Tutorial): void {
  enterTutorialCluster(store, tutorial, loadOrPrepareStart(store, { lab: tutorial }).state);
}

/** Returns false if no cluster is saved for the tutorial. */
export function resumeTutorialCluster(store: SessionStore, tutorial: Tutorial): boolean {
  const state = store.loadSuspended(storageKeyOf(tutorial.id));
  if (state) enterTutorialCluster(store, tutorial, state, store.readProgress().tutorialTerminals?.[tutorial.id]);
  return state !== undefined;
}

/** Restores the sandbox if a tutorial's cluster is in use, and returns the ID of that tutorial. */
export function leaveTutorialCluster(store: SessionStore, { isDiscarded = false } = {}): string | undefined {
  const id = store.readProgress().tutorialCluster?.id;
  if (id === undefined) return undefined;
  if (isDiscarded) store.deleteSuspended(storageKeyOf(id));
  else
    store.suspend(
      storageKeyOf(id),
      store.withCluster(({ state }) => state),
    );
  store.leave();
  store.changeProgress((draft) => {
    const terminal = draft.tutorialCluster?.terminal;
    if (terminal && !isDiscarded) draft.tutorialTerminals = { ...draft.tutorialTerminals, [id]: terminal };
    delete draft.tutorialCluster;
  });
  return id;
}
