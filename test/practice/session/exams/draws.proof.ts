// Tests what the start of an exam decides: its tasks, and whether it asks before it opens Docs.
import { expect, it } from 'vitest';
import { readDrills, readExams, readIncidentCatalog, readLabs, readSkills } from '#app/content/labs.ts';
import { drawGeneratedExam } from '#practice/families/exam.ts';
import { parseGeneratedId } from '#practice/families/id.ts';
import { outlineGeneratedTask } from '#practice/families/index.ts';
import { outlineIncident, parseIncidentId } from '#practice/labs/index.ts';
import { type ExamOptions, Session } from '#practice/session/index.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { initialClusterState } from '../../labs/learner.ts';

const incidents = readIncidentCatalog();

function createSession(date: string): Session {
  const catalog = { drills: readDrills(), exams: readExams(), skills: readSkills(), incidents };
  return new Session(createMemorySessionStore(readLabs(), initialClusterState, () => Date.parse(date), catalog));
}

function outlineTask(id: string) {
  const generated = parseGeneratedId(id);
  return generated ? outlineGeneratedTask(generated) : outlineIncident(incidents, parseIncidentId(id)!)!;
}

it.each([4, 6])('the generated exam of seed %d has no title and no main skill twice', (seed) => {
  const { tasks } = drawGeneratedExam(incidents, { seed, minutes: 120, rateFamiliarity: () => 0 });
  const outlines = tasks.map(({ lab }) => outlineTask(lab));

  expect(new Set(outlines.map(({ title }) => title.replace(/^Incident .*?: /, ''))).size).toBe(20);
  expect(new Set(outlines.map(({ skills }) => skills?.[0])).size).toBe(20);
});

it.each(['placement', 'random'])('a seed draws the same %s exam on another day and with another history', (id) => {
  const draw = ({ exam }: Session): string[] => exam.start(id, { seed: 1 }).tasks.map(({ lab }) => lab.id);
  const later = createSession('2027-02-09');
  later.exam.start('mock-e');
  later.exam.finish();

  expect(draw(later)).toEqual(draw(createSession('2027-01-05')));
});

it.each<[string, ExamOptions, true | undefined]>([
  ['mock-a', {}, true],
  ['mock-a', { practice: true }, undefined],
  ['random', { minutes: 60 }, true],
  ['random', { minutes: 59 }, undefined],
])('%s with %o prefers the browser: %s', (id, options, prefersBrowser) => {
  const { exam } = createSession('2027-01-05');
  expect(exam.start(id, options).prefersBrowser).toBe(prefersBrowser);

  exam.allowDocs();
  expect(exam.running().prefersBrowser).toBeUndefined();
});
