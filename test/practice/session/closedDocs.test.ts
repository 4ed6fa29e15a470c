// Tests when Docs closes the sections that the real exam's documentation lacks.
import { beforeEach, expect, it } from 'vitest';
import { readExams, readLabs } from '#app/content/labs.ts';
import type { AttemptEvent } from '#practice/review/record.ts';
import { areSectionsClosed, type DocsReader } from '#practice/session/closedDocs.ts';
import { Session } from '#practice/session/index.ts';
import { createMemorySessionStore, type MemorySessionStore } from '#practice/session/memoryStore.ts';
import type { SessionStore } from '#practice/session/sessionStore.ts';
import { initialClusterState } from '../labs/learner.ts';

const readers: DocsReader[] = ['atLab', 'otherScreen', 'otherTerminal'];
const minute = 60_000;

let now = 0;
let store: MemorySessionStore;
let session: Session;

beforeEach(() => {
  now = Date.parse('2026-03-02T18:00:00Z');
  store = createMemorySessionStore(readLabs(), initialClusterState, () => now, { exams: readExams() });
  session = new Session(store);
});

const listClosed = (from: SessionStore = store): DocsReader[] =>
  readers.filter((reader) => areSectionsClosed(from, reader));

it('closes them everywhere, but only while the clock of an exam runs', () => {
  expect(listClosed()).toEqual([]);

  session.exam.start('mock-a', { practice: true });
  now += 119 * minute;
  expect(listClosed()).toEqual(readers);

  session.exam.pause();
  expect(listClosed()).toEqual([]);

  session.exam.resume();
  expect(listClosed()).toEqual(readers);

  now += minute;
  expect(listClosed()).toEqual([]);
});

it('closes them in a test however long it takes, and not in a lab or a final check', () => {
  session.start('gen-rbac-1-1');
  expect(listClosed()).toEqual([]);

  session.startTest('gen-rbac-1-2');
  now += 600 * minute;
  expect(listClosed()).toEqual(['atLab', 'otherTerminal']);

  session.submit();
  expect(listClosed()).toEqual([]);

  session.finalChecks.start();
  expect(listClosed()).toEqual([]);
});

it.each([
  ['resume', ['atLab', 'otherTerminal']],
  ['resume pause', ['atLab']],
  ['resume pause docs docs', ['atLab']],
  ['resume pause resume', ['atLab', 'otherTerminal']],
  ['resume pause start end', ['atLab', 'otherTerminal']],
])('a test with the events "%s" closes them for %j', (types, closed) => {
  session.startTest('gen-rbac-1-2');
  store.changeProgress(({ opened }) => void Object.assign(opened ?? {}, { attempt: 'test' }));
  const events = types.split(' ').map((type) => ({ type, at: now }) as AttemptEvent);

  expect(listClosed(Object.assign(Object.create(store), { attempts: { readEvents: () => events } }))).toEqual(closed);
});
