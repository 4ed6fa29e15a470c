// The hint of a tutorial step. A step without written hints gets one that is derived from its solution.
import type { Translations } from '../../i18n/index.ts';
import { extractCommands } from '../../labs/drills/commands.ts';
import { commandsOf, type Tutorial, type TutorialStep } from '../../labs/index.ts';

/** Returns the first command of a line without its arguments, such as `kubectl create role`. Every editor is `vim`. */
export function commandNameOf(line: string): string {
  const [known] = extractCommands(line);
  const [program = ''] = line
    .trim()
    .replace(/^(ssh +\S+ +)?(sudo +)?/, '')
    .split(' ');
  return /^(vim?|nano)$/.test(program) ? 'vim' : (known ?? program);
}

/** Returns Markdown. */
export function formatStepHint(translations: Translations, { id }: Tutorial, step: TutorialStep): string {
  const key = `tutorialText.${id}.steps.${step.id}.hints`;
  if (step.hints) return translations.has(key) ? translations.format(key) : step.hints.join(' ');
  if (!step.solution) return translations.format('tutorial.derivedHint.wait');
  if (step.edit && !step.challenge) return translations.format('tutorial.derivedHint.edit');

  const names = new Set(commandsOf(step.solution).map(commandNameOf));
  names.delete('exit');

  const commands = [...names].map((name) => `\`${name}\``).join(', ');
  return translations.format(`tutorial.derivedHint.${step.challenge ? 'challenge' : 'demonstration'}`, { commands });
}

/** The letters of kubectl in any order, at the start of a line. */
const misspelledKubectl = /^\s*(?!kubelet)k[ubectl]{4,7}\s/i;

/** Whether the failure of a line can mean that something in the tutorial's cluster is broken. */
export const usesCluster = (line: string): boolean =>
  !/\bcka-lab\b/.test(line) &&
  (misspelledKubectl.test(line) ||
    /(^|[\s;|&('])(kubectl|k|helm|kubeadm|etcdctl|etcdutl|crictl|ssh|curl|wget|nc|nslookup|dig|ping)['\s]/.test(line));
