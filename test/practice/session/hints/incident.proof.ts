// Tests the hints of an incident after the user's first changes, and the step of the solution to which they lead.
import { expect, it } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import type { Opened } from '#practice/progress/index.ts';
import { offerRepairOf } from '#practice/session/hints/solution.ts';
import { formatHint } from '#practice/session/hints/text.ts';
import { reachesAnswer, resumeSolution } from '#practice/session/labs/help.ts';
import { listScriptSteps } from '#practice/walkthrough/derive.ts';
import { AttemptFixture } from '../../../app/store/attempts/fixture.ts';
import { createIncidentWith } from '../../labs/incidents/proof.ts';

const words = loadTranslations('en');

function open(fault: string): AttemptFixture {
  const lab = { ...createIncidentWith(fault), id: 'ts-incident' };
  const fixture = new AttemptFixture([lab]);
  fixture.session.start(lab.id);
  return fixture;
}

it('opens the solution at the repair that the last hint names, which costs the star', () => {
  const { session } = open('service-protocol');
  session.hint(words);
  expect(session.peekSolution().next).toBe(0);

  expect(formatHint(session.hint(words), words)).toMatchInlineSnapshot(`
    "The client uses TCP, but port 80 of Service shipments is UDP. Look at service/shipments -n parcels, spec.ports\\[0\\].protocol.

    A Service uses UDP for a TCP application. kube-proxy forwards only the protocol that the Service declares, so TCP connections to \`shipments\` never reach a Pod.

    What to do: Correct the protocol.

    In Docs, read "Services".

    The solution has the commands, in the step "Correct the protocol". If you open them, the lab earns no star this time."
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
  expect(formatHint(hint, words)).toMatchInlineSnapshot(`
    "You left \`/etc/kubernetes/manifests/kube-apiserver.yaml.bak\` among the static Pod manifests on controlplane. The kubelet reads files with any extension, and runs this one instead of \`/etc/kubernetes/manifests/kube-apiserver.yaml\`. Move it out of the directory.

    \`\`\`
    ssh controlplane sudo mv /etc/kubernetes/manifests/kube-apiserver.yaml.bak /root/
    \`\`\`"
  `);

  await fixture.type(hint.repair?.[0]?.command ?? '');
  expect(fixture.session.hint(words)).toMatchObject({ topic: 'where', number: 1 });
});
