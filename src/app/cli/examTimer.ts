// The exam's timer in the simulated shell: the window's title, and a line when the time is running out.
import { elapsedExamTime, minute, readExamClock } from '#practice/session/exams/clock.ts';
import { examWarnings, type SessionStore } from '#practice/session/index.ts';
import type { InlineStatus } from '../ui/inline/statusDisplay.ts';
import { formatClockDuration } from '../ui/text/duration.ts';
import { formatCount } from '../ui/text/inlineText.ts';

const formatWarning = (remaining: number): string =>
  remaining === 0
    ? 'cka-lab: Time is up. Later work does not count. Run `cka-lab exam finish` to see your results.'
    : `cka-lab: ${formatCount(Math.ceil(remaining / minute), 'minute')} left in the exam.`;

export function createExamTimer(store: SessionStore): () => InlineStatus | undefined {
  return () => {
    const exam = store.readExam();
    if (!exam) return undefined;
    const remaining = Math.max(0, exam.minutes * minute - elapsedExamTime(exam, readExamClock(store, exam)));
    const left = `${formatClockDuration(remaining)} left${exam.pausedAt === undefined ? '' : ', paused'}`;
    // An exam that is no longer than a threshold never passes it.
    const passed = [...examWarnings, 0].findLast((minutes) => remaining <= minutes * minute && minutes < exam.minutes);
    return {
      title: `${remaining === 0 ? 'Time is up' : left} - cka-lab exam`,
      ...(passed !== undefined && { notice: { id: `${exam.startedAt}/${passed}`, text: formatWarning(remaining) } }),
    };
  };
}
