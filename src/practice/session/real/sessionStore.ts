// The SessionStore for labs on a real cluster. It stores the open lab and its files separately from those of the
// simulated cluster.
import type { UserProgress } from '../../progress/index.ts';
import type { SessionStore } from '../sessionStore.ts';

/** Sets the key, or deletes it if the value is undefined. */
function setOrDelete<Key extends 'opened' | 'openedReal'>(
  progress: UserProgress,
  key: Key,
  value: UserProgress[Key],
): void {
  if (value) progress[key] = value;
  else delete progress[key];
}

function swapOpenLabs(progress: UserProgress): void {
  const { opened, openedReal } = progress;
  setOrDelete(progress, 'opened', openedReal);
  setOrDelete(progress, 'openedReal', opened);
}

const realLabKey = (lab: string): string => `real/${lab}`;

export function createRealClusterStore(store: SessionStore): SessionStore {
  return {
    ...store,
    readExam: () => undefined,
    readProgress() {
      const progress = { ...store.readProgress() };
      swapOpenLabs(progress);
      return progress;
    },
    changeProgress: (change) =>
      store.changeProgress((draft) => {
        swapOpenLabs(draft);
        change(draft);
        swapOpenLabs(draft);
      }),
    directoryOf: (place) => store.directoryOf(realLabKey(place)),
    writeWorkDirectory: (place, files) => store.writeWorkDirectory(realLabKey(place), files),
    readFile: (place, path, until) => store.readFile(realLabKey(place), path, until),
  };
}
