// Tests that everything that grades an answer file reads the same one of its two copies.
import { utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { taskStorageKey } from '#practice/session/exams/tasks.ts';
import { runTickJob } from '#practice/session/ticks/job.ts';
import { explainOpenTask } from '#practice/session/why/requirement.ts';
import { AttemptFixture } from './fixture.ts';

type Write = [place: 'shell' | 'directory', text: string];

const cases: [Write[], number][] = [
  [
    [
      ['directory', 'old'],
      ['shell', 'done'],
    ],
    100,
  ],
  [
    [
      ['shell', 'old'],
      ['directory', 'done'],
    ],
    100,
  ],
  [
    [
      ['directory', 'done'],
      ['shell', 'new'],
    ],
    70,
  ],
  [
    [
      ['shell', 'done'],
      ['directory', 'new'],
    ],
    70,
  ],
];

async function answer(fixture: AttemptFixture, storageKey: string, writes: readonly Write[]): Promise<void> {
  await fixture.type('k create cm offers -n shop');
  for (const [place, text] of writes) {
    fixture.wait(5);
    if (place === 'shell') {
      await fixture.type(`echo ${text} > answer.txt`);
      continue;
    }
    const path = join(fixture.store.directoryOf(storageKey), 'answer.txt');
    writeFileSync(path, `${text}\n`);
    utimesSync(path, new Date(), new Date());
  }
  fixture.wait(5);
}

it.each(cases)('agrees in a lab: %j', async (writes, points) => {
  const fixture = new AttemptFixture();
  const { session, store } = fixture;
  const { lab } = session.start('wl-offers');
  // The cluster's clock is then ahead of the computer's.
  store.withCluster((cluster) => cluster.advance(cluster.now + 3_600_000), { skipsTime: true });
  await answer(fixture, lab.id, writes);

  const tick = session.reviews.openTicks(lab)?.sendJob('score', (job) => runTickJob(store, job));
  const why = store.withCluster((cluster) => explainOpenTask(store, cluster));
  const review = fixture.review();
  expect([tick?.score?.points, why?.state, review.points, session.check().points]).toEqual([
    points,
    points === 100 ? 'healthy' : 'failing',
    points,
    points,
  ]);

  // A retry writes the working directory again.
  await fixture.type('k label cm offers -n shop a=b');
  session.reviews.retry(review.id, fixture.review().commands.length);
  expect(session.check().points).toBe(points);
});

it.each(cases)('agrees in an exam: %j', async (writes, points) => {
  const fixture = new AttemptFixture();
  const { exam, reviews } = fixture.session;
  const [host] = exam.start('mock-x').tasks.map(({ hosts }) => hosts[0]);
  exam.open(1);
  await fixture.type(`ssh ${host}`);
  await answer(fixture, taskStorageKey(1), writes);

  const { startedAt, tasks } = exam.finish();
  const review = fixture.review(String(reviews.findExamTask(startedAt, 1)));
  expect([tasks[0]?.points, review.points]).toEqual([points, points]);
});
