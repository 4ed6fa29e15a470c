// Measures the time that the user works in a tutorial on one day, from the gaps between their actions.
import { ensureTutorialRecord, maxIdleTime } from '../../progress/index.ts';
import type { SessionStore } from '../sessionStore.ts';

/** Call at each command and step. The time before the user opens the tutorial (`isArriving`) was spent elsewhere. */
export function recordTutorialWork(store: SessionStore, id: string, { isArriving = false } = {}): void {
  const now = store.now();
  store.changeProgress((draft) => {
    const record = ensureTutorialRecord(draft, id);
    const { at, time } = record.worked ?? { at: now, time: 0 };
    const gap = now - at;
    const earlier = store.day(at) === store.day(now) ? time : 0;
    const isWork = !isArriving && gap > 0 && gap <= maxIdleTime;
    record.worked = { at: now, time: earlier + (isWork ? gap : 0) };
  });
}
