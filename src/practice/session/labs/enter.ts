// Replaces the current cluster with a newly prepared one for a lab, and records the lab as open.
import {
  ensureLabRecord,
  firstPageOf,
  givenFilesOf,
  hasValues,
  type Lab,
  type Opened,
  type PlaceholderValues,
  positionAt,
  type SetupReport,
  type UserProgress,
  withValues,
} from '../../labs/index.ts';
import { drawNextAttemptValues } from './selection.ts';
import { prepareNewLabCluster } from './prepare.ts';
import { startRecording } from '../review/start.ts';
import type { SessionStore } from '../sessionStore.ts';

/** `kept` are the values of the attempt that is being restarted. */
export function enterLab(store: SessionStore, labTemplate: Lab, kept?: PlaceholderValues): void {
  const values = kept ?? drawNextAttemptValues(store, labTemplate);
  const lab = withValues(labTemplate, values);
  let before: Opened['before'];
  let attempt: Opened['attempt'];
  let setup: SetupReport | undefined;
  const create = (): ReturnType<SessionStore['createCluster']> => {
    const made = prepareNewLabCluster(store, lab);
    ({ before, setup } = made);
    store.writeWorkDirectory(lab.id, givenFilesOf(lab));
    // A review grades every state with the same checks, so it cannot follow steps.
    if (!lab.steps && !lab.source)
      attempt = startRecording(store, made.state, { template: labTemplate, values, before }, lab.id);
    return made.state;
  };
  const note = (draft: UserProgress): void => {
    draft.opened = {
      lab: lab.id,
      startedAt: store.now(),
      ...(hasValues(labTemplate) ? { values } : {}),
      ...(attempt === undefined ? {} : { attempt }),
      ...(setup && { position: positionAt(firstPageOf(lab), setup) }),
      hints: 0,
      before,
    };
    if (!lab.source) ensureLabRecord(draft, lab.id).attempts += 1;
  };
  store.enter(create, () => {
    store.saveLabs([labTemplate]);
    store.changeProgress(note);
  });
}
