// Tests the common mistakes and other solutions that follow a lab's solution.
import { expect, it } from 'vitest';
import { plainTheme } from '#app/cli/text/outputStyle.ts';
import { formatReview } from '#app/cli/text/reviewText.ts';
import { formatLabScore } from '#app/cli/text/scoreText.ts';
import type { Lab } from '#practice/labs/index.ts';
import { AttemptFixture } from './fixture.ts';
import { reviewLabs } from './reviewLab.ts';

const [create, answer] = ['kubectl create configmap offers -n shop', 'echo done > answer.txt'];
const lab: Lab = {
  ...(reviewLabs[0] as Lab),
  docs: [
    { title: 'ConfigMaps', url: 'https://kubernetes.io/docs/x/', search: 'configmap', section: 'ConfigMap object' },
  ],
  wrong: {
    'a.sh': `# Deletes the prices.\n${create}\n${answer}\nkubectl delete configmap prices -n shop\n`,
    'b.sh': `# Creates the ConfigMap\n# in the default namespace.\nkubectl create configmap offers\n${answer}\n`,
    'c.sh': `${create}\n`,
    'd.sh': '# Waits for a file that never appears.\nuntil test -e /tmp/never; do sleep 100000; done\n',
  },
  also: {
    'a.sh': `# Uses the short name.\nkubectl create cm offers -n shop\n${answer}\n`,
    'b.sh': `# Proof only: waits.\n${create}\n${answer}\nsleep 7200\n`,
  },
};

function startLab(fields?: Partial<Lab>): AttemptFixture {
  const fixture = new AttemptFixture([{ ...lab, ...fields }]);
  fixture.session.start(lab.id);
  return fixture;
}

const listMarks = ({ session }: AttemptFixture): boolean[] =>
  session.reviews.alternativesOfOpenLab(lab).commonMistakes.map(({ failsSameChecks }) => failsSameChecks);

it('lists first the mistakes that have the same findings as the attempt', async () => {
  const fixture = startLab();
  await fixture.type('kubectl create cm offers -n default', answer);
  expect(listMarks(fixture)).toEqual([true, false, false]);
  fixture.session.solution();
  const text = formatReview(fixture.review(), { theme: plainTheme, width: 100 });
  expect(text.slice(text.indexOf('Common mistakes'), text.indexOf('\nRun `'))).toBe(`Common mistakes
• Creates the ConfigMap in the default namespace. (This matches your attempt.)
• Deletes the prices.
• Waits for a file that never appears.

Other solutions
• Uses the short name.
    kubectl create cm offers -n shop
    echo done > answer.txt
`);
});

it('marks no mistake if the user has changed nothing, or has solved the lab', async () => {
  const fixture = startLab();
  await fixture.type('kubectl get configmaps -n shop');
  expect(listMarks(fixture)).toEqual([false, false, false]);
  await fixture.type(create, answer);
  expect(listMarks(fixture)).toEqual([false, false, false]);
});

const misplace = ['kubectl create cm offers -n default', answer];

it('names in a check the one mistake that has the same findings', async () => {
  const fixture = startLab({ domain: 'storage' });
  await fixture.type('kubectl create configmap offer -n shop', answer);
  expect(fixture.session.check().likelyMistake).toBeUndefined();
  await fixture.type('kubectl delete configmap offer -n shop', ...misplace);
  const score = fixture.session.check();
  expect(formatLabScore(score, fixture.session.opened(), { theme: plainTheme, width: 100 })).toContain(
    '\n\nLikely mistake: Creates the ConfigMap in the default namespace.\n',
  );
  await fixture.type(create);
  expect(fixture.session.check().likelyMistake).toBeUndefined();
});

it.each<[string, Partial<Lab>, string[]]>([
  ['in troubleshooting', { domain: 'troubleshooting' }, misplace],
  ['if two match', { wrong: { ...lab.wrong, 'e.sh': `# Again.\n${misplace.join('\n')}\n` } }, misplace],
  [
    'that looks like an untouched lab',
    { wrong: { 'a.sh': '# Lists.\nkubectl get cm\n' } },
    ['kubectl create ns other'],
  ],
])('names no mistake %s', async (_, fields, lines) => {
  const fixture = startLab({ domain: 'storage', ...fields });
  await fixture.type(...lines);
  expect(fixture.session.check()).not.toHaveProperty('likelyMistake');
});

it('lists at most three mistakes besides the one that matches', async () => {
  const more = { 'e.sh': '# E.\ntrue e\n', 'f.sh': '# F.\ntrue f\n' };
  const fixture = startLab({ wrong: { ...lab.wrong, ...more } });
  const listMarksOfAll = (): boolean[] =>
    fixture.session.reviews
      .alternativesOfOpenLab(fixture.session.opened().lab)
      .commonMistakes.map((each) => each.failsSameChecks);
  expect(listMarksOfAll()).toEqual([false, false, false]);
  await fixture.type(...misplace);
  expect(listMarksOfAll()).toEqual([true, false, false, false]);
});

it('hides both lists while the solution is hidden', async () => {
  const fixture = startLab();
  await fixture.type(create);
  expect(fixture.review()).toMatchObject({ solution: null, commonMistakes: [], otherSolutions: [] });
});

it('ends the explanation with where the documentation has an example', () => {
  expect(startLab().session.solution().explanation).toBe(`A ConfigMap belongs to a namespace.

To find an example on kubernetes.io, search for "configmap", open "ConfigMaps", and go to "ConfigMap object".
`);
});
