// Finds what makes a walkthrough a poor example, although it solves the task.

import type { Lab } from '#practice/labs/index.ts';
import { maxPlainLines, omission } from '#practice/walkthrough/output.ts';
import { isReadOnly } from '#practice/walkthrough/readOnly.ts';
import { listTypedLines, type TypedLine, type WalkthroughStep } from '#practice/walkthrough/types.ts';

/** Scripting that a candidate does not type, outside quotes. */
const scripting: readonly [RegExp, string][] = [
  [/(^|[\s|(])(sed|awk) /, 'sed or awk'],
  [/(?<!<)<<(?!<)/, 'a here-document'],
  [/KUBE_EDITOR=/, 'KUBE_EDITOR'],
  [/(^|; )(for|while|until) .*\bdo\b|\(\) *\{/s, 'a loop or a function'],
  [/(^|[;&] )sleep /, 'sleep'],
  [/\bkubectl (-n \S+ )?patch /, 'a patch'],
  [/^ssh \S+ [^>]*$/, 'ssh with a command'],
];

const generatedKind =
  /^\+kind: (Pod|Deployment|Job|CronJob|Service|Ingress|Namespace|ServiceAccount|(Cluster)?Role(Binding)?|ConfigMap|Secret|PriorityClass|ResourceQuota|PodDisruptionBudget)$/;

/** A verification may need more lines, because a mistake can be in any rule of a policy. */
const maxOutput = { lines: 14, verificationLines: 24, width: 200 };

function reviewLine({ command, edit = [], output }: TypedLine, { title, docs }: WalkthroughStep): string[] {
  const unquoted = command.replace(/'[^']*'|"[^"]*"/g, "''");
  const isNewFile = edit.every((line) => line.startsWith('+'));
  const kind = isNewFile && docs.length === 0 && edit.flatMap((line) => generatedKind.exec(line)?.[1] ?? [])[0];
  const isCut = output.length === maxPlainLines + 1 && output.at(-1) === omission;
  const lines = output.filter((line) => line.trim() !== omission);
  const maxLines = title.startsWith('Verify') ? maxOutput.verificationLines : maxOutput.lines;
  const isLarge = isCut || lines.length > maxLines || lines.some(({ length }) => length > maxOutput.width);
  return [
    ...scripting.filter(([pattern]) => pattern.test(unquoted)).map(([, name]) => `shows ${name}`),
    ...(/\bsed -i/.test(command) ? ['shows sed -i'] : []),
    ...(kind ? [`types a ${kind}, which kubectl can generate; generate it, or cite an example with #docs`] : []),
    ...(isLarge ? ['prints a lot; select what matters with #>'] : []),
  ].map((problem) => `"${command}" ${problem}`);
}

export function reviewWalkthrough({ domain }: Lab, steps: readonly WalkthroughStep[]): string[] {
  const [first] = listTypedLines(steps).filter(({ command }) => !/^ssh \S+$/.test(command));
  const last = steps.at(-1);
  const isVerified = last?.title.startsWith('Verify') && listTypedLines([last]).some(({ output }) => output.length > 0);
  const investigates = first && !first.edit && isReadOnly(first.command);
  return [
    ...(steps.some(({ title }) => title === '') ? ['the first commands have no comment with a title'] : []),
    ...(isVerified ? [] : ['the last step must have a title that starts with "Verify", and show output']),
    ...(domain === 'troubleshooting' && !investigates ? ['troubleshooting must begin with an investigation'] : []),
    ...steps.flatMap((step) => listTypedLines([step]).flatMap((line) => reviewLine(line, step))),
  ];
}
