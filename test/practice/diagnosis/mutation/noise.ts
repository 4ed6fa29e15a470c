// Changes to a passing script that must not affect its diagnosis: other spellings, other free names, and stray commands.
import type { Lab } from '#practice/labs/index.ts';
import type { Choices } from './random.ts';

export interface ScriptLine {
  text: string;
  isNoise?: boolean;
}

/** Every stray object has this prefix, and every free name the other one. */
export const noisePrefix = 'zz-';
export const freePrefix = 'my-';

const spellings: readonly [RegExp, string][] = [
  [/^(kubectl [^|\n]*?) -n (\S+)/, '$1 --namespace=$2'],
  [/^kubectl ([^|\n'"$]*?) -n (\S+)/, 'kubectl -n $2 $1'],
  [/ -o yaml/, ' --output=yaml'],
  [/^(kubectl [a-z ]+) deployment /, '$1 deploy '],
  [/ (--(?:image|replicas|port|verb|resource))=/, ' $1 '],
  [/^kubectl /, 'sleep 1 && kubectl '],
];

export const respell = (line: string, choices: Choices): string =>
  spellings.reduce((text, [from, to]) => (choices.oneIn(4) ? text.replace(from, to) : text), line);

/** Renames the volumes, ports, roles and bindings whose names occur only in the script. */
export function renameFreeNames({ task, prepare, files, checks }: Lab, lines: readonly string[]): string[] {
  const given = new Set(JSON.stringify([task, prepare, files, checks]).split(/\\n|[^\w-]+/));
  const names = lines.join('\n').match(/(?<=- name: |create (cluster)?role(binding)? )[a-z][\w-]+(?=\s)/g) ?? [];
  const free = names.filter((name) => !given.has(name));
  const references = new RegExp(`(?<=[nN]ame: |role[ =]|binding )(${free.join('|')})(?![\\w./-])`, 'g');
  return lines.map((line) => (free.length > 0 ? line.replace(references, `${freePrefix}$1`) : line));
}

/** Inserts scratch objects, failed commands that do not matter, and a failed attempt that the next line corrects. */
export function addNoise(script: readonly string[], choices: Choices): ScriptLine[] {
  const text = script.join('\n');
  const namespace = /(?:kubectl.* -n |--namespace=|namespace: )([a-z][\w-]+)/.exec(text)?.[1] ?? 'default';
  const object = /\b(deploy|deployment|service|configmap|role|hpa|pvc) [a-z][\w-]+/.exec(text)?.[0];
  const lines = script.flatMap((line): ScriptLine[] =>
    /^kubectl [^|>\n]*$/.test(line) && choices.oneIn(6)
      ? [{ text: line.replace(/( -- |$)/, ' --froce$1'), isNoise: true }, { text: line }]
      : [{ text: line }],
  );
  const stray = [
    `kubectl run ${noisePrefix}tmp --image=busybox:1.37 -- sleep 3600`,
    `kubectl create configmap ${noisePrefix}notes --from-literal=a=b -n ${namespace}`,
    `kubectl descibe ${object ?? 'nodes'} -n ${namespace}`,
    `kubectl get ${object ?? 'nodes'} -n ${namespace} -o yaml > ${noisePrefix}backup.yaml`,
    `kubectl delete pod ${noisePrefix}gone`,
    `cat ${noisePrefix}notes.txt`,
  ];
  for (const line of choices.shuffle(stray).slice(0, 3))
    lines.splice(choices.below(lines.length + 1), 0, { text: line, isNoise: true });
  if (object && choices.oneIn(2))
    lines.push({ text: `kubectl annotate ${object} -n ${namespace} ${noisePrefix}note=mine`, isNoise: true });
  return [...lines, { text: 'sleep 45', isNoise: true }];
}
