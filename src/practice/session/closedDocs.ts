// Decides when Docs closes the sections that the real exam's documentation lacks.
import type { AttemptEvent } from '../review/record.ts';
import { isOver, readExamClock } from './exams/clock.ts';
import { classifyAttempt } from './labs/attemptKinds.ts';
import type { SessionStore } from './sessionStore.ts';

/** Where Docs is read: on the open lab's screen or in its shell, on another screen of the app, or in any other terminal. */
export type DocsReader = 'atLab' | 'otherScreen' | 'otherTerminal';

/** Unlike the timer, this ignores idle time and visits to Docs, so that neither opens nor closes a section. */
const hasLeft = (events: readonly AttemptEvent[] = []): boolean =>
  events.findLast((event) => ['pause', 'resume', 'start'].includes(event.type))?.type === 'pause';

export function areSectionsClosed(store: SessionStore, reader: DocsReader): boolean {
  const exam = store.readExam();
  if (exam) return exam.pausedAt === undefined && !isOver(exam, readExamClock(store, exam));

  const { opened } = store.readProgress();
  if (!opened || classifyAttempt(opened).kind !== 'test' || reader === 'otherScreen') return false;

  return reader === 'atLab' || opened.attempt === undefined || !hasLeft(store.attempts?.readEvents(opened.attempt));
}
