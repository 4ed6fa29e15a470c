// Tests the common mistakes and other solutions that follow a lab's solution.
import { expect, it } from 'vitest';
import { inEnglish, plainTheme } from '#app/cli/text/outputStyle.ts';
import { reviewJson } from '#app/cli/text/reviewText.ts';
import { renderAlternatives } from '#app/ui/text/alternatives.ts';
import type { Lab } from '#practice/labs/index.ts';
import type { LabAlternatives } from '#practice/session/review/index.ts';
import { AttemptFixture } from './fixture.ts';
import { reviewLabs } from './reviewLab.ts';

const create = 'kubectl create configmap offers -n shop';
const answer = 'echo done > answer.txt';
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
    'a.sh': `# Alternative: Uses the short name.\nkubectl create cm offers -n shop\n${answer}\n`,
    'b.sh': `# Proof only: waits.\n${create}\n${answer}\nsleep 7200\n`,
  },
};

function startLab(fields?: Partial<Lab>): AttemptFixture {
  const fixture = new AttemptFixture([{ ...lab, ...fields }]);
  fixture.session.start(lab.id);
  return fixture;
}

const formatAlternatives = (alternatives: LabAlternatives): string =>
  renderAlternatives(alternatives, inEnglish({ theme: plainTheme, width: 100 }))
    .join('\n')
    .trim();

const listMarks = ({ session }: AttemptFixture): boolean[] =>
  session.reviews.alternativesOfOpenLab(lab).commonMistakes.map(({ failsSameChecks }) => failsSameChecks);

it('lists first the mistakes that fail the same checks as the attempt', async () => {
  const fixture = startLab();
  await fixture.type('kubectl create cm offers -n default', answer);
  expect(listMarks(fixture)).toEqual([true, false, false]);
  fixture.session.solution();
  expect(formatAlternatives(fixture.review())).toBe(`You lose points if:
• Creates the ConfigMap in the default namespace.
• Deletes the prices.
• Waits for a file that never appears.

Other solutions
• Uses the short name.`);
});

it('marks no mistake if the user has changed nothing, or has solved the lab', async () => {
  const fixture = startLab();
  await fixture.type('kubectl get configmaps -n shop');
  expect(listMarks(fixture)).toEqual([false, false, false]);
  await fixture.type(create, answer);
  expect(listMarks(fixture)).toEqual([false, false, false]);
});

const misplace = ['kubectl create cm offers -n default', answer];

it('prints three mistakes, and keeps all of them for --json', async () => {
  const more = { 'e.sh': '# E.\ntrue e\n', 'f.sh': '# F.\nkubectl create cm offer -n shop\necho done > answer.txt\n' };
  const fixture = startLab({ wrong: { ...lab.wrong, ...more } });
  await fixture.type(...misplace);
  fixture.session.solution();
  const review = fixture.review();
  expect(JSON.parse(reviewJson(review)).commonMistakes).toEqual([
    { description: 'Creates the ConfigMap in the default namespace.', failsSameChecks: true },
    { description: 'F.', failsSameChecks: true },
    { description: 'Deletes the prices.', failsSameChecks: false },
    { description: 'Waits for a file that never appears.', failsSameChecks: false },
    { description: 'E.', failsSameChecks: false },
  ]);
  expect(formatAlternatives(review)).toContain(
    'You lose points if:\n• Creates the ConfigMap in the default namespace.\n• F.\n• Deletes the prices.\n\n',
  );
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
