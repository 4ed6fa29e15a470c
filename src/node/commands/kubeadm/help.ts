// Builds the description of a command for kubeadm's help.
import { type CobraFacts, type CommandFact, commandNameOf, subcommandsOf } from '#clients/cobra/grammar.ts';
import { mapValues } from '#lib/json.ts';
import type { Release } from '#releases/index.ts';

export interface KubeadmFacts extends CobraFacts {
  texts: Readonly<Record<string, string>>;
  /** `more` is the key of a shared text in `texts` that follows the short description. */
  commands: Readonly<Record<string, CommandFact & { more?: string }>>;
}

interface Phase {
  level: number;
  name: string;
  short: string;
}

function phasesBelow(facts: CobraFacts, path: string, level = 0): Phase[] {
  const phases = subcommandsOf(facts, path).filter((each) => commandNameOf(each) !== 'all');
  return phases.flatMap((each) => [
    { level, name: `${level > 0 ? '/' : ''}${commandNameOf(each)}`, short: facts.commands[each]?.short ?? '' },
    ...phasesBelow(facts, each, level + 1),
  ]);
}

/** Lists a command's phases in order; each can be run separately. */
function formatPhaseList(facts: CobraFacts, path: string): string {
  const phases = phasesBelow(facts, `${path} phase`);
  if (phases.length === 0) return '';
  const width = Math.max(...phases.map(({ name }) => name.length)) + 2;
  const use = `${commandNameOf(path)}${(facts.commands[path]?.use ?? '').replace(/ \[flags\]$/, '')}`;
  const lines = phases.map(({ level, name, short }) => `${'  '.repeat(level)}${name.padEnd(width)}${short}\n`);
  return `\n\nThe "${use}" command executes the following phases:\n\`\`\`\n${lines.join('')}\`\`\``;
}

/** Fills in the lists that differ between releases in the descriptions of the flags. */
export function describeFlags({ flags }: CobraFacts, { tools: { kubeadm } }: Release): CobraFacts['flags'] {
  const gates = Object.entries(kubeadm.featureGates).map(([name, text]) => `${name}=true|false (${text})`);
  const targets = kubeadm.addOnPatchTargets.map((target) => `"${target}"`);
  const fill = (usage: string): string =>
    usage.replace('FEATURE_GATES', gates.join('\n')).replace('ADD_ON_TARGETS', targets.join(', '));
  return mapValues(flags, (flag) => ({ ...flag, usage: fill(flag.usage) }));
}

export const createCommandDescriber =
  (facts: KubeadmFacts) =>
  (path: string): string => {
    const { long, more, short = '' } = facts.commands[path] ?? {};
    return `${more ? `${short}.\n\n${facts.texts[more]}` : (long ?? short)}${formatPhaseList(facts, path)}`;
  };
