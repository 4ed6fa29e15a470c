// Tests that an item that was prepared ahead opens without a setup, and is the one that the user would have got anyway.
// @module-tag nightly
import { expect, it } from 'vitest';
import type { Session } from '#practice/session/index.ts';
import { prepareUpcomingItem, type UpcomingItem } from '#practice/session/upcoming.ts';
import { CachingHome, setUpCachingHomes } from './starts/cachingHome.ts';

setUpCachingHomes();

const drawnAt = 1234;

interface UpcomingCase {
  arrange?(session: Session): void;
  item(session: Session): UpcomingItem;
  /** Returns the text of the task. */
  open(session: Session): string;
}

function startPlannedLab(session: Session, position: number): string {
  const labs = session.progress.plan().items.filter(({ kind }) => kind === 'lab');
  return session.start(labs[position]?.id ?? '').lab.task;
}

const examCase = (id: string): UpcomingCase => ({
  item: () => ({ kind: 'exam', id, options: { drawnAt } }),
  open: ({ exam }) => {
    exam.start(id, { drawnAt, practice: true });
    return exam.open(1).lab.task;
  },
});

const cases: Record<string, UpcomingCase> = {
  'the first drill of a mixed round': {
    item: () => ({ kind: 'round', name: 'mixed', drawnAt }),
    open: ({ drills }) => drills.start('mixed', drawnAt).goal,
  },
  'the first task of a mock exam': examCase('mock-a'),
  'the first task of a generated exam': examCase('generated'),
  'the next task of an exam': {
    arrange: ({ exam }) => exam.start('placement'),
    item: () => ({ kind: 'examTask', n: 2 }),
    open: ({ exam }) => exam.open(2).lab.task,
  },
  "the item of today's list that follows the open lab": {
    arrange: (session) => {
      session.progress.setGoal({ experience: 'some' });
      startPlannedLab(session, 0);
    },
    item: ({ progress }) => {
      const items = progress.plan().items.filter(({ kind }) => kind !== 'page');
      return { kind: 'today', position: items.findIndex(({ kind }) => kind === 'lab'), drawnAt };
    },
    open: (session) => startPlannedLab(session, 1),
  },
};

it.each(Object.entries(cases))('prepares %s', (_, { arrange, item, open }) => {
  const ahead = new CachingHome().withSandbox();
  const plain = new CachingHome().withSandbox();
  for (const { session } of [ahead, plain]) arrange?.(session);
  const readSaved = () => [ahead.store.readProgress(), ahead.store.readExam()];
  const saved = readSaved();
  const setups = ahead.setups;

  prepareUpcomingItem(ahead.store, JSON.parse(JSON.stringify(item(ahead.session))));
  expect([readSaved(), ahead.setups]).toEqual([saved, setups + 1]);

  expect(open(ahead.session)).toBe(open(plain.session));
  expect(ahead.setups).toBe(setups + 1);
});
