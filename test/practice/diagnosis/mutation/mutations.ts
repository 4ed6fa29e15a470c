// The kinds of mistakes that the mutation test injects. When a reader finds a wrong diagnosis, add its kind here.
import { isReadOnly } from '#practice/walkthrough/readOnly.ts';
import type { Lab } from '#practice/labs/index.ts';
import { isShellSetup } from '#practice/diagnosis/lines.ts';
import type { ScriptLine } from './noise.ts';

export interface Mutation {
  kind: string;
  lines: ScriptLine[];
  /** The index of the changed line. Undefined if lines were only left out. */
  index?: number;
  description: string;
}

interface Substitution {
  pattern: RegExp;
  /** Returns undefined if the match is to stay. */
  replace(match: string, task: string): string | undefined;
}

const swapLetters = (word: string): string => word.replace(/([a-z])([a-z])([a-z])/, '$1$3$2');

const listStatedWords = (task: string): string[] =>
  (task.match(/`[^`]+`/g) ?? []).flatMap((code) => code.split(/[`=/: ]/));

const substitutions: Readonly<Record<string, Substitution>> = {
  number: {
    pattern: /(?<=[=: "])(?<!sleep )\d+(?=(m|Mi|Gi|%)?(["',}\s]|$))/g,
    replace: (digits, task) =>
      task
        .replace(/^\d\. /gm, '')
        .match(/\d+/g)
        ?.includes(digits)
        ? String(Number(digits) + 1)
        : undefined,
  },
  typo: {
    pattern: /(?<![\w-]|^|ssh |kubectl |sudo )[a-z][\w.-]{3,}/g,
    replace: (word, task) => (listStatedWords(task).includes(word) ? swapLetters(word) : undefined),
  },
  misspelledFlag: { pattern: /(?<= --)[a-z-]{4,}/g, replace: swapLetters },
  missingFlag: {
    pattern: / --(?!dry-run|timeout|wait|type=(json|merge)|local|namespace)[a-z-]+(=[^\s'"]+|='[^']*'|(?= -|$))/g,
    replace: () => '',
  },
  missingField: { pattern: /\n +(?!name:|namespace:|kind:|image:)\w+: [^\n|{[]+(?=\n)/g, replace: () => '' },
  subjectKind: { pattern: /--serviceaccount=[\w-]+:/g, replace: () => '--user=' },
  wrongHost: { pattern: /(?<=^ssh )node0[12](?= )/g, replace: (host) => (host === 'node01' ? 'node02' : 'node01') },
  missingNamespace: {
    pattern: /(?<=(kubectl|helm)[^|\n]*) (-n |--namespace=)[\w-]+|(?<=metadata:\n {2}name: \S+)\n {2}namespace: \S+/g,
    replace: () => '',
  },
};

const isChange = ({ text, isNoise }: ScriptLine): boolean => !isNoise && !isReadOnly(text) && !isShellSetup(text);

function listSubstitutions(
  { task }: Lab,
  lines: readonly ScriptLine[],
  { text }: ScriptLine,
  index: number,
): Mutation[] {
  return Object.entries(substitutions).flatMap(([kind, { pattern, replace }]) =>
    [...text.matchAll(pattern)].flatMap(({ 0: from, index: at }) => {
      const to = replace(from, task) ?? from;
      // A line can have a stray failure next to the accepted mistake.
      const stray = kind === 'number' && at % 2 === 0 && text.startsWith('kubectl ') ? 'kubectl lable nodes; ' : '';
      const changed = { text: stray + text.slice(0, at) + to + text.slice(at + from.length) };
      return to === from
        ? []
        : { kind, lines: lines.with(index, changed), index, description: `${from.trim()} -> ${to}` };
    }),
  );
}

export function listMutations(lab: Lab, lines: readonly ScriptLine[]): Mutation[] {
  const changes = lines.filter(isChange);
  // A failed attempt is harmless only as long as the next command corrects it.
  const retried = changes.filter(({ text }) =>
    lines.some((other) => other.isNoise && other.text.replace(' --froce', '') === text),
  );
  const withoutRetry = (line: ScriptLine): ScriptLine[] =>
    lines.filter(
      (other) => other === line || !retried.includes(line) || other.text.replace(' --froce', '') !== line.text,
    );
  return changes.flatMap((line, n): Mutation[] => {
    const script = withoutRetry(line);
    const [index, description] = [script.indexOf(line), line.text];
    return [
      ...listSubstitutions(lab, script, line, index),
      ...(changes.length > 1 ? [{ kind: 'missingCommand', lines: script.toSpliced(index, 1), description }] : []),
      ...(n > 0 ? [{ kind: 'prefix', lines: [...script.slice(0, index), ...script.slice(-1)], description }] : []),
    ];
  });
}
