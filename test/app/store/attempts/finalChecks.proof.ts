// Tests final checks from start to submission, with the lab home on disk.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { finalCheckJson, formatFinalCheck } from '#app/cli/text/finalCheckText.ts';
import { taskJson } from '#app/cli/text/json.ts';
import { plainTheme } from '#app/cli/text/outputStyle.ts';
import { describeReplacedLab } from '#app/cli/text/resultText.ts';
import { readLastRequest } from '#app/cluster/clusterPoller.ts';
import { formatProgressExport, parseProgressExport } from '#practice/session/progressExport.ts';
import { listTypedLines } from '#practice/walkthrough/types.ts';
import { Student } from '../../../practice/progress/study/student.ts';
import { findFinalCheckSeed } from '../../../practice/session/finalChecks/seeds.ts';
import { AttemptFixture } from './fixture.ts';

const roleTask = 'gen-rbac-1-507';
const fileTask = 'gen-queries-1-29';
const setVerbs = (verbs: string): string =>
  `kubectl create role omar-role -n fjord --verb=${verbs} --resource=sts --dry-run=client -o yaml | kubectl replace -f -`;
const readPassword = "kubectl get secret db-spruce -n atlas -o jsonpath='{.data.password}' | base64 -d";

function start(task: string, answer: string, fixture = new AttemptFixture()): AttemptFixture {
  fixture.session.finalChecks.start(findFinalCheckSeed(task, answer));
  return fixture;
}

it.each([
  ['missed', roleTask, 'wrong/all-verbs.sh', []],
  ['found', roleTask, 'wrong/all-verbs.sh', [setVerbs('get,list,watch')]],
  ['right', roleTask, 'also/manifests.sh', []],
  ['broken', roleTask, 'solution.sh', [setVerbs('get')]],
  ['broken', roleTask, 'wrong/all-verbs.sh', [setVerbs('get,list,watch'), 'kubectl delete rolebinding --all -n fjord']],
  [
    'broken',
    fileTask,
    'wrong/password-encoded.sh',
    [`${readPassword} > password.txt`, 'kubectl delete svc inventory -n atlas'],
  ],
])('reports %s for %s', async (outcome, task, answer, lines) => {
  const fixture = start(task, answer);
  await fixture.type(...lines);
  const report = fixture.session.finalChecks.submit();
  expect(JSON.parse(finalCheckJson(report)).finalCheck.outcome).toBe(outcome);
  expect(
    formatFinalCheck(report, { theme: plainTheme, width: 80 }).replace(/\n\n[^\n]*[Rr]un\s`.*/s, ''),
  ).toMatchSnapshot();
});

it.each([
  ['broken', 's/DoNotSchedule/ScheduleAnyway/; s/maxSkew: 1/maxSkew: 2/'],
  ['missed', 's/maxSkew: 1/maxSkew: 2/'],
])('reports %s after %s, although one check grades both fields', { tags: ['nightly'] }, async (outcome, edit) => {
  const fixture = new AttemptFixture();
  fixture.session.finalChecks.start(1273);
  await fixture.type(`kubectl -n garnet get deploy tickets -o yaml | sed '${edit}' | kubectl replace -f -`);
  expect(fixture.session.finalChecks.submit().outcome).toBe(outcome);
});

it('shows the answer file, and not the source that is the same for both answers', () => {
  const { session } = new AttemptFixture();
  session.finalChecks.start(239);
  expect(session.finalChecks.submit().commands.map(({ command }) => command)).toEqual(['cat server.txt']);
});

it('looks the same with a right and a wrong answer, and gives no help', async () => {
  const fixture = new AttemptFixture();
  const { session, home } = fixture;
  const views: unknown[] = [];
  for (const answer of ['solution.sh', 'wrong/password-other.sh']) {
    start(fileTask, answer, fixture);
    const open = session.opened();
    views.push([taskJson(open), readdirSync(open.directory), await fixture.type('history; ls -A . /tmp')]);
    const saved = readdirSync(home, { recursive: true, encoding: 'utf8' }).find((path) =>
      path.endsWith('progress.json'),
    );
    expect(readFileSync(join(home, saved ?? ''), 'utf8')).not.toMatch(/wrong|solution\.sh/);
  }
  expect(views[1]).toEqual(views[0]);
  for (const help of [
    () => session.check(),
    () => session.hint(),
    () => session.solution(),
    () => session.reviews.list(),
  ])
    expect(help).toThrow('A final check is in progress');
});

it("gives Live the user's requests, and not those of the answer", async () => {
  const fixture = start('gen-services-2-10', 'wrong/response.sh');
  const readClient = () => readLastRequest(fixture.terminal.openLease())?.hops[0]?.name;
  expect(readClient()).toBeUndefined();
  await fixture.type('kubectl exec orders -n comet -- curl -sk https://10.96.0.1/healthz');
  expect(readClient()).toBe('orders');
});

it.each(['base host', 'working directory'])('accepts the repair of an answer file in the %s', async (place) => {
  const fixture = start(fileTask, 'wrong/password-encoded.sh');
  const { directory } = fixture.session.opened();
  const path = join(directory, 'password.txt');
  if (place === 'base host') await fixture.type(`${readPassword} > password.txt`);
  else writeFileSync(path, Buffer.from(readFileSync(path, 'utf8'), 'base64'));
  expect(fixture.session.finalChecks.submit()).toMatchObject({ outcome: 'found', score: { points: 100 } });
  fixture.session.reset();
  expect([readdirSync(directory), fixture.session.check().points]).toEqual([[], 0]);
});

it('continues as a lab that does not blame the user, and that counts for nothing', { tags: ['nightly'] }, async () => {
  const fixture = new AttemptFixture();
  const { session } = fixture;
  const before = session.progress.readiness();
  start(roleTask, 'wrong/all-verbs.sh', fixture);
  await fixture.type('kubectl create configmap notes');
  session.finalChecks.submit();
  const { topic, text } = session.hint();
  expect({ topic, text }).toMatchInlineSnapshot(`
    {
      "text": "Role omar-role has \`verbs: [*]\` under \`rules\`, which has to change.",
      "topic": "what",
    }
  `);
  expect(JSON.stringify(listTypedLines(session.peekSolution().steps))).not.toContain('already exists');
  await fixture.type(setVerbs('get,list,watch'));
  expect(session.check().points).toBe(100);
  start(roleTask, 'solution.sh', fixture);
  expect(session.finalChecks.submit().recent).toEqual({ right: 1, of: 2 });
  session.stop();
  expect(session.progress.readiness()).toEqual(before);
  expect(session.progress.pickTest({ subject: roleTask }).isEvidence).toBe(false);
});

it('is graded when it is stopped, and its result can be disputed, exported and merged', () => {
  const { session } = start(roleTask, 'solution.sh');
  const open = session.opened();
  session.stop();
  expect(describeReplacedLab(session, open)).toBe(
    `The final check ${roleTask} ended and was graded as it was: 100 of 100 points.\n`,
  );
  const { progress, store } = new Student();
  const withoutFinalChecks = progress.exported();
  expect(progress.imported(session.progress.exported(), 'file')).toEqual({ attempts: 0, drills: 1, exams: 0 });
  session.reviews.disputes.setWithdrawn(session.reviews.disputes.find(), true);
  for (const text of [session.progress.exported(), withoutFinalChecks]) progress.imported(text, 'file');
  const { finalChecks = [], ...rest } = store.readProgress();
  expect(finalChecks).toMatchObject([{ lab: roleTask, points: 100, withdrawn: true }]);
  const invalid = formatProgressExport({ ...rest, finalChecks: finalChecks.map((one) => ({ ...one, points: 101 })) });
  expect(() => parseProgressExport(invalid, 'file')).toThrow('finalChecks.0.points');
});

it('does not take going back in a final check for the repair of a lost test of its task', async () => {
  const fixture = new AttemptFixture();
  const { session } = fixture;
  session.startTest(roleTask);
  await fixture.type('kubectl create namespace work');
  session.submit();

  fixture.wait(60);
  start(roleTask, 'wrong/all-verbs.sh', fixture);
  await fixture.type(setVerbs('get'));
  session.finalChecks.submit();
  session.reviews.retry(session.reviews.resolve(undefined), 1);
  expect(session.opened().kind).toBe('retry');
});
