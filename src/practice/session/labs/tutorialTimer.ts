// Measures the time that the user works in a tutorial on one day, from the gaps between their actions.
import { ensureTutorialRecord, maxIdleTime } from '../../progress/index.ts';
import type { SessionStore } from '../sessionStore.ts';

/** Call at each action of the user. Returns false if they were away, because the previous one was over `maxGap` ago. */
export function recordTutorialWork(store: SessionStore, id: string, maxGap = maxIdleTime): boolean {
  const now = store.now();
  let isPresent = true;
  store.changeProgress((draft) => {
    const record = ensureTutorialRecord(draft, id);
    const { at, time } = record.worked ?? { at: now, time: 0 };
    const gap = now - at;
    const earlier = store.day(at) === store.day(now) ? time : 0;
    isPresent = gap <= maxGap;
    record.worked = { at: now, time: earlier + (isPresent ? Math.max(0, gap) : 0) };
  });
  return isPresent;
}
