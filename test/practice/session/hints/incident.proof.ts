// Tests the hints of an incident after the user's first changes, and the step of the solution to which they lead.
import { expect, it } from 'vitest';
import { readIncidentCatalog } from '#app/content/labs.ts';
import { loadTranslations } from '#app/content/translations.ts';
import type { Opened } from '#practice/progress/index.ts';
import { offerRepairOf } from '#practice/session/hints/solution.ts';
import { reachesAnswer, resumeSolution } from '#practice/session/labs/help.ts';
import { completeStagedResult } from '#practice/session/review/index.ts';
import { listScriptSteps } from '#practice/walkthrough/derive.ts';
import { AttemptFixture } from '../../../app/store/attempts/fixture.ts';
import { getTask } from '../../../tasks/catalog.ts';
import { createIncident, createIncidentWith } from '../../labs/incidents/proof.ts';
import { prepareLabCached } from '../../labs/learner.ts';
import { formatWholeHint } from './format.ts';
import { listHints } from './growth.ts';

const words = loadTranslations('en');

function open(fault: string): AttemptFixture {
  const lab = { ...createIncidentWith(fault), id: 'ts-incident' };
  const fixture = new AttemptFixture([lab]);
  fixture.session.start(lab.id);
  return fixture;
}

it.each([
  ['leads to the journal, and not to the faulty setting', 'kubelet-flag'],
  ['shows the symptom if no command prints an error', 'cronjob-suspended'],
  ['leads to the error without a chain', 'database-password'],
  ['keeps the command that shows the setting for the cause', 'ip-forward'],
])('%s', (_, fault) => {
  const { session } = open(fault);
  expect(
    [1, 2, 3]
      .map(() => session.hint(words))
      .map(formatWholeHint)
      .join('\n---\n'),
  ).toMatchSnapshot();
});

it('has a second command that is not the first one', () => {
  const repeating = readIncidentCatalog().faults.filter(({ id }) => {
    const { firstLook, hints = [] } = createIncidentWith(id).incident.faults[0] ?? {};
    return hints[1]?.includes(`\n${firstLook?.command}\n`);
  });
  expect(repeating.map(({ id }) => id)).toEqual([]);
});

it('adds the present cause to the written one once the user has changed something', { tags: ['nightly'] }, async () => {
  const fixture = open('service-protocol');
  await fixture.type('kubectl scale deployment coredns -n kube-system --replicas=3');
  fixture.session.hint(words);
  fixture.session.hint(words);

  expect(formatWholeHint(fixture.session.hint(words))).toMatchInlineSnapshot(`
    "The client uses TCP, but port 80 of Service shipments is UDP.

    A Service uses UDP for a TCP application. kube-proxy forwards only the protocol that the Service declares, so TCP connections to \`shipments\` never reach a Pod. Look at service/shipments -n parcels, spec.ports\\[0\\].protocol.

    What to do: Correct the protocol.

    [Docs > Services] [Solution]"
  `);
});

it("states the cause of a lab's untouched fault without the links that lead to it", () => {
  const lab = getTask('ts-apiserver-bad-plugin').load(0);
  expect(listHints(lab, prepareLabCached(lab)).at(-1)?.text).toMatchSnapshot();
});

it('opens the solution at the repair that the last hint names, which counts as the solution', () => {
  const { session } = open('service-protocol');
  session.hint(words);
  session.hint(words);
  expect(session.peekSolution().next).toBe(0);

  expect(formatWholeHint(session.hint(words))).toMatchInlineSnapshot(`
    "A Service uses UDP for a TCP application. kube-proxy forwards only the protocol that the Service declares, so TCP connections to \`shipments\` never reach a Pod. Look at service/shipments -n parcels, spec.ports\\[0\\].protocol.

    What to do: Correct the protocol.

    [Docs > Services] [Solution]"
  `);
  expect([reachesAnswer(session.peekSolution()), session.opened().helped]).toEqual([true, false]);

  const { steps, shown } = session.revealSolutionStep();
  expect([steps[shown - 1]?.title, session.opened().helped]).toEqual(['Correct the protocol', true]);
});

it('finds the repair of a later fault that has the same title as an earlier one', () => {
  const incident = createIncidentWith('service-protocol');
  const repair = '# Correct the path\nrm second\n';
  const lab = { ...incident, solution: `# Correct the path\nrm first\n\n# Look again\nls\n\n${repair}` };
  const { step } = offerRepairOf(lab, { ...(incident.incident.faults[0] ?? expect.unreachable()), repair });
  const solution = { lab, steps: listScriptSteps(lab), explanation: '', investigationSteps: 0 };

  expect(resumeSolution(solution, { offeredStep: step } as Opened).next).toBe(2);
});

it('moves a backup out of the static Pod manifests before it follows the fault', async () => {
  const fixture = open('apiserver-flag');
  const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml';
  await fixture.type(`ssh controlplane sudo cp ${manifest} ${manifest}.bak`);
  const hint = fixture.session.hint(words);
  expect(formatWholeHint(hint)).toMatchInlineSnapshot(`
    "You left \`/etc/kubernetes/manifests/kube-apiserver.yaml.bak\` among the static Pod manifests on controlplane. The kubelet reads files with any extension, and runs this one instead of \`/etc/kubernetes/manifests/kube-apiserver.yaml\`. Move it out of the directory.

    \`\`\`
    ssh controlplane sudo mv /etc/kubernetes/manifests/kube-apiserver.yaml.bak /root/
    \`\`\`"
  `);

  await fixture.type(hint.repair?.[0]?.command ?? '');
  expect(fixture.session.hint(words)).toMatchObject({ topic: 'where', number: 1 });
});

it('blames a guess, and not a right repair that has let Pods reach a node with another fault', {
  tags: ['nightly'],
}, async () => {
  const lab = { ...createIncident({ level: 3, seed: 5 }), id: 'ts-incident' };
  const fixture = new AttemptFixture([lab]);
  const { session } = fixture;
  session.start(lab.id);
  await fixture.type('kubectl taint node node02 maintenance-');
  expect(session.hint(words).text).toMatch(/^This hint is about the report that/);

  await fixture.type('kubectl scale deployment coredns -n kube-system --replicas=0');
  const { commands, checks, diagnosis } = completeStagedResult(session.reviews.open(1));
  expect(commands.map(({ broke }) => broke.length > 0)).toEqual([false, true]);
  expect(checks.filter(({ outcome, command }) => outcome === 'broken' && command === 1)).toEqual([]);
  expect(diagnosis).toMatchObject({ isGuess: true, command: 2 });
});
