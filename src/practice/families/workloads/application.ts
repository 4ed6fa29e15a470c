// The Deployment that most goals of the family start with, and the comparison of commands.
import type { Container } from '#kubernetes/apis/types.ts';
import type { CheckCondition } from '../../labs/checks/condition.ts';
import { appManifest, type TaskApp } from '../deployment.ts';
import { type Manifest, namespaceManifest } from '../manifests.ts';

export const webContainer = (name: string): Container => ({
  name,
  image: 'nginx:1.28',
  ports: [{ containerPort: 80 }],
});

/** Accepts the command as the script of a shell or, unless it has a redirection, as separate arguments. */
export function expectCommand(argv: string, command: string): CheckCondition {
  const words = command.split(' ').map((word) => word.replace(/[.+]/g, '[$&]'));
  const program = '((/usr)?/bin/)?';
  const inShell = String.raw`(busybox¦)?(ba|a)?sh¦(-[eu]+¦)?-[eu]*c¦\s*(exec )?${program}${words.join(' +').replace(' +> +', ' *> *')};?\s*`;
  const forms = command.includes('>') ? inShell : `${inShell}|(busybox¦)?${words.join('¦')}`;
  const line = `${argv}.map(word, word.contains(" ") ? "'" + word.trim() + "'" : word).join(" ")`;
  const joined = `"a program named '" + ${argv}[0].trim() + "' (each word needs its own list item)"`;
  return {
    that: `${argv}.join("¦").matches(${JSON.stringify(`^${program}(${forms})$`)})`,
    expect: `the command ${command}`,
    found: `size(${argv}) > 0 && ${argv}[0].trim().contains(" ") ? ${joined} : ${line}`,
  };
}

export const listApplicationObjects = (spec: TaskApp): Manifest[] => [
  namespaceManifest(spec.namespace),
  appManifest(spec, {}, webContainer(spec.app)),
];
