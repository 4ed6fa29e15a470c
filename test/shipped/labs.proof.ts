// Tests labs with the built programs: solved from start to score in real bash, or verified with `cka-lab lab test` if
// they use hosts or are generated.
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { taskLevels } from '#practice/families/family.ts';
import { formatGeneratedId } from '#practice/families/id.ts';
import type { Lab } from '#practice/labs/index.ts';
import { listOfferedLabs } from '#practice/progress/index.ts';
import { listTaskFamilies } from '#practice/families/families.ts';
import { readExams, readLabs } from '#app/content/labs.ts';
import { packageDirectory } from '#app/content/packageFolder.ts';
import { taskOfGoal } from '../practice/families/seeds.ts';
import { recordingStartTime } from '../recorded/recordings.ts';
import { fullTier, sampleByName } from '../sampling.ts';
import { ShippedUser } from './user.ts';

/** Real bash cannot reach the simulated hosts, so such labs run in the simulated shell. */
const usesHosts = ({ host, solution }: Lab): boolean =>
  host !== undefined || /\b(ssh|sudo|curl|openssl)\b/.test(solution);
const each = (count: number, labs: readonly Lab[]): [string, Lab][] =>
  labs.filter((_, i) => i % Math.ceil(labs.length / count) === 0).map((lab) => [lab.id, lab]);

describe('the built programs', () => {
  let user: ShippedUser;
  beforeAll(() => {
    user = new ShippedUser(recordingStartTime);
  });
  afterAll(() => user.leave());

  it.each(
    each(
      3,
      listOfferedLabs(readLabs(), readExams(), { exams: [] }).filter((lab) => !usesHosts(lab)),
    ),
  )('%s from start to score', (id) => {
    expect(user.type(`cka-lab start ${id}`)).toMatchObject({ stderr: '', status: 0 });
    expect(user.type('cka-lab check').stdout).toMatch(/\n0 of 100 points \(time /);
    const solution = user.type('cka-lab solution --script').stdout;
    expect(user.type(`cd ~/lab/work/${id}\n${solution}`)).toMatchObject({ stderr: '', status: 0 });
    expect(user.type('cka-lab check').stdout).toMatch(/\n100 of 100 points: solved \(time /);
  });

  function expectVerified(target: string): void {
    const { stdout, stderr, status } = user.type(`cka-lab lab test '${target}'`);
    expect({ stdout, stderr, status }).toEqual({
      stdout: expect.stringMatching(/^(PASS {2}.*\n)+All tests passed\.\n$/),
      stderr: '',
      status: 0,
    });
  }

  for (const [id, { domain }] of each(2, readLabs().filter(usesHosts)))
    it(`${id} passes verification`, fullTier(id), () => expectVerified(join(packageDirectory(), 'labs', domain, id)));

  const tierOf = sampleByName(
    listTaskFamilies().map(({ id }) => id),
    ['gen-storage'],
  );
  for (const { id: family, goals } of listTaskFamilies())
    for (const level of taskLevels) {
      // Each level takes another goal.
      const goal = goals.filter(({ levels }) => levels.includes(level)).at(-level);
      const id = goal ? formatGeneratedId(taskOfGoal(family, goal, level)) : family;
      it(`${id} passes verification`, level === 1 ? tierOf(family, id) : fullTier(id), () => expectVerified(id));
    }
});
