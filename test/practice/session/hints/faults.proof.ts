// Proves that the hints of each untouched fault lead to its repair, without the solution.
import { expect, it } from 'vitest';
import { readIncidentCatalog, readPages } from '#app/content/labs.ts';
import { recordScript } from '#practice/diagnosis/scripts.ts';
import type { DiagnosedTask } from '#practice/diagnosis/types.ts';
import { extractCommands } from '#practice/labs/drills/commands.ts';
import { listSections } from '#practice/labs/pages/passages.ts';
import { listPassagesOf } from '#practice/session/hints/text.ts';
import type { Hint } from '#practice/session/hints/types.ts';
import { outlineScript } from '#practice/walkthrough/outline.ts';
import { isReadOnly } from '#practice/walkthrough/readOnly.ts';
import { createIncidentWith, getFault, prepareIncident } from '../../labs/incidents/proof.ts';
import { listHints } from './growth.ts';

/** They only run another command, or stand for an edit, which a user makes in an editor. */
const incidentalPrograms = ['ssh', 'sudo', 'sh', 'bash', 'xargs', 'sleep', 'sed', 'tee', 'cat', 'echo', 'printf', 'jq'];

/** These only change fields of an object, which `kubectl edit` does too. */
const fieldChanges = /^kubectl (patch|set \w+|scale|label|annotate|replace)$/;

/** Such as `kubeadm init phase`, `iptables -D` or `swapoff`. */
function nameCommand(argv: readonly string[]): string {
  const [program = ''] = argv;
  const action = program === 'iptables' ? argv.find((word) => /^-[ADFIP]$/.test(word)) : undefined;
  const [known] = extractCommands(argv.join(' '));
  if (known === 'kubectl replace' && argv.includes('--force')) return `${known} --force`;

  return known?.startsWith(program) ? known : [program, action].filter(Boolean).join(' ');
}

/** Returns the commands with which a script changes something, from the record of its run. */
function listNeededCommands(task: DiagnosedTask, script: string): string[] {
  const programs = recordScript(task, script).steps.flatMap(({ effects }) => effects?.programs ?? []);
  const needed = programs
    .map(({ argv }) => argv)
    .filter(
      (argv) => !incidentalPrograms.includes(argv[0] ?? '') && !isReadOnly(argv.map((word) => `'${word}'`).join(' ')),
    );
  return [...new Set(needed.map(nameCommand))];
}

/** Returns the code in the hints and in their passages. The same word in a sentence shows no command. */
function readCode(hints: readonly Hint[]): string {
  const sections = hints.flatMap(listPassagesOf).map(({ page, section }) => {
    const found = readPages().find(({ id }) => id === page.id) ?? expect.unreachable();
    return listSections(found).find(({ id }) => id === section.id)?.text;
  });
  const text = [...hints.map((hint) => hint.text), ...sections].join('\n');
  return (text.match(/```[\s\S]*?```|`[^`]+`/g) ?? []).join('\n');
}

function showsCommand(code: string, command: string): boolean {
  const names = fieldChanges.test(command) ? [command, 'kubectl edit'] : [command];
  const known = extractCommands(code);
  return names.some((name) => known.has(name) || new RegExp(`(?<![\\w/-])${name}(?![\\w/.-])`).test(code));
}

const provedInCi = ['kubelet-port-blocked'];

for (const { id } of readIncidentCatalog().faults)
  it(`the hints of ${id} lead to its repair`, { tags: provedInCi.includes(id) ? [] : ['nightly'] }, () => {
    const lab = createIncidentWith(id);
    const { state, before } = prepareIncident(lab);
    const planned = lab.incident.faults[0] ?? expect.unreachable();
    const hints = listHints(lab, { state, before });
    const [way, layer, cause] = hints;
    const passageOf = (hint: Hint | undefined) => `${hint?.passage?.page.id}#${hint?.passage?.section.id}`;

    expect(hints.map(({ topic }) => topic)).toEqual(['where', 'where', 'cause']);
    expect(passageOf(way)).toBe(lab.symptoms?.[0]?.passage);
    expect(way?.text).toContain(planned.firstLook?.command);
    expect(layer?.text).toMatch(/```/);
    expect(layer?.text).not.toContain(`\n${planned.firstLook?.command}\n`);
    expect(layer?.text).not.toContain(planned.hints.at(-1));

    expect(cause?.text).toContain(planned.hints.at(-1));
    expect(hints.map(passageOf)).toContain(getFault(id).passage);
    expect(cause?.solution?.actions).toEqual(outlineScript(planned.repair)?.map(({ title }) => title));
    expect(cause?.solution?.actions?.join(' ')).toMatch(/^[A-Z][^$]+$/);

    const code = readCode(hints);
    const needed = listNeededCommands({ lab, before, start: state }, planned.repair);
    expect(
      needed.filter((command) => !showsCommand(code, command)),
      `${id} ${planned.passage}`,
    ).toEqual([]);
  });
