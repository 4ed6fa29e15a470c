// Opens the data of each earlier save format. upgrades.test.ts has the newest.
import { describe, expect, it } from 'vitest';
import { StudyModel } from '#practice/progress/study/index.ts';
import { expectExamKept, expectLabKept, openSaved, savedArchives } from './upgrades.ts';

describe.each(savedArchives.slice(1))('the data of %s', (file) => {
  it('keeps its progress and its open lab', () => expectLabKept(file));
  it('finishes its exam with the same score', () => expectExamKept(file));
});

it('keeps the finished tutorial and the repair of 1.7.0', () => {
  const { session } = openSaved('1.7.0-format-11.json.br', 'lab');
  const finished = session.tutorial.list().filter(({ state }) => state === 'finished');
  const repaired = session.exam.report().tasks.filter((task) => task.repaired);

  expect(finished.map(({ tutorial }) => tutorial.id)).toEqual(['configuration']);
  expect(repaired.map(({ n }) => n)).toEqual([5]);
});

it('keeps the open loss, the solved retest and the open record of 1.8.0', () => {
  const { store, session } = openSaved('1.8.0-format-12.json.br', 'lab');
  const { open, retests } = new StudyModel(store).losses;

  expect(open).toMatchObject([{ subject: 'wl-hpa-behavior', next: 'repair' }]);
  expect(retests).toMatchObject([{ loss: { subject: 'st-default-class' }, result: { points: 100 }, hasClosed: true }]);
  // Without the saved states of the record, there is no diagnosis.
  expect(session.reviews.openWork().diagnose(session.check().results).diagnosis?.kind).toBe('unfinished');
});
