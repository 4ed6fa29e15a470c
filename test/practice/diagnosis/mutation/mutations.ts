// The kinds of mistakes that the mutation test injects. When a reader finds a wrong diagnosis, add its kind here.

import { type Difference, isPart } from '#practice/diagnosis/compare/difference.ts';
import { listScalars, subtract } from '#practice/diagnosis/compare/values.ts';
import { isShellSetup } from '#practice/diagnosis/lines.ts';
import type { ScriptRun } from '#practice/diagnosis/scripts.ts';
import { asWholeValue, hasValue } from '#practice/diagnosis/words.ts';
import type { Lab } from '#practice/labs/index.ts';
import { isReadOnly } from '#practice/walkthrough/readOnly.ts';
import { noisePrefix, type ScriptLine } from './noise.ts';
import type { Choices } from './random.ts';

export interface Mutation {
  kind: string;
  lines: ScriptLine[];
  /** The index of the changed line. Undefined if lines were only left out. */
  index?: number;
  /** The index of another line with a mistake of its own. */
  otherIndex?: number;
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
    // In `config set-context`, --namespace is the value to store.
    pattern:
      /(?<=(kubectl|helm)[^|\n]*)(?<!set-context.*) (-n |--namespace=)[\w-]+|(?<=metadata:\n {2}name: \S+)\n {2}namespace: \S+/g,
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
    const index = script.indexOf(line);
    const description = line.text;
    return [
      ...listSubstitutions(lab, script, line, index),
      ...(changes.length > 1 ? [{ kind: 'missingCommand', lines: script.toSpliced(index, 1), description }] : []),
      ...(n > 0 ? [{ kind: 'prefix', lines: [...script.slice(0, index), ...script.slice(-1)], description }] : []),
    ];
  });
}

/** Leaves a backup next to a file before a line edits it. `run` is that of `lines`. */
export function listCopies(lines: readonly ScriptLine[], { steps }: ScriptRun): Mutation[] {
  return steps.flatMap(({ effects }, index) =>
    (effects?.programs ?? []).flatMap(({ host, filesEdited = [] }) =>
      filesEdited.map((path) => {
        const text = `ssh ${host} sudo cp ${path} ${path}.bak`;
        return { kind: 'copy', lines: lines.toSpliced(index, 0, { text }), index, description: text };
      }),
    ),
  );
}

/** Joins the first mutation that changes a line with the next one that changes another line of the same script. */
export function combineMutations(mutations: readonly Mutation[], lines: readonly ScriptLine[]): Mutation[] {
  const changes = mutations.filter((each) => each.index !== undefined && each.lines.length === lines.length);
  const [first] = changes;
  const second = changes.find(({ index }) => index !== first?.index);
  if (!first || second?.index === undefined) return [];
  return [
    {
      ...first,
      kind: 'twoMistakes',
      lines: first.lines.with(second.index, second.lines[second.index] as ScriptLine),
      otherIndex: second.index,
      description: `${first.description}, and ${second.description}`,
    },
  ];
}

/** Commands that fail, and that would have changed nothing of the task. Those of its own programs come first. */
function listUnrelatedFailures({ steps }: ScriptRun): string[] {
  const runs = steps.flatMap(({ effects }) => effects?.programs ?? []);
  const ofProgram: Readonly<Record<string, string>> = {
    helm: `helm uninstall ${noisePrefix}old`,
    'apt-get': `sudo apt-get install -y ${noisePrefix}tool`,
    systemctl: `sudo systemctl restart ${noisePrefix}agent`,
    cp: `sudo cp ${noisePrefix}notes.txt /tmp/${noisePrefix}copy.txt`,
  };
  const own = runs.flatMap(({ argv: [name = ''], host }) => {
    const line = ofProgram[name];
    return line ? `${name === 'helm' ? '' : `ssh ${host} `}${line}` : [];
  });

  return own.length > 0
    ? own
    : [
        `kubectl apply -f ${noisePrefix}missing.yaml`,
        `echo 'kind: [Lease' > ${noisePrefix}draft.yaml; kubectl apply -f ${noisePrefix}draft.yaml`,
        `kubectl create configmap --from-literal=${noisePrefix}key=value`,
      ];
}

/** Adds a failed command that has nothing to do with the first mistake or omission of a script. */
export function addUnrelatedFailure(mutations: readonly Mutation[], run: ScriptRun, choices: Choices): Mutation[] {
  const mutation = mutations.find(({ index }) => index === undefined) ?? mutations[0];
  const [text] = choices.shuffle(listUnrelatedFailures(run));
  if (!mutation || !text) return [];

  const lines = mutation.lines.toSpliced(-1, 0, { text, isNoise: true });
  return [{ ...mutation, kind: 'unrelatedFailure', lines, description: `${mutation.description}, and ${text}` }];
}

/** Returns the values that a difference writes, and that the faulty place does not have. */
function listNewValues(difference: Difference): string[] {
  if (!isPart(difference)) return [];
  const split = (value: unknown): string[] => listScalars(value ?? []).flatMap((text) => text.split(/[\s=;"]+/));
  return subtract(split(difference.reference), split(difference.mine)).filter((word) => /^[\w/][\w./-]*$/.test(word));
}

/** In the repair of an incident, replaces a healthy value with one that is neither the faulty one nor a misspelling. */
export function listSecondValues(lines: readonly ScriptLine[], repairs: readonly Difference[]): Mutation[] {
  return [...new Set(repairs.flatMap(listNewValues))].flatMap((value) => {
    const index = lines.findLastIndex((line) => isChange(line) && hasValue(line.text, value));
    const text = lines[index]?.text ?? '';
    const at = [...text.matchAll(new RegExp(asWholeValue(value), 'g'))].at(-1)?.index;
    if (at === undefined) return [];
    const wrong = /^\d/.test(value)
      ? value.replace(/\d+/, (digits) => String((Number(digits) >> 4) + 1))
      : `${value}-previous`;
    const changed = { text: text.slice(0, at) + wrong + text.slice(at + value.length) };
    return { kind: 'secondValue', lines: lines.with(index, changed), index, description: `${value} -> ${wrong}` };
  });
}
