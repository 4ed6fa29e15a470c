// Builds the subtasks whose result is a file.
import type { CheckCondition } from '../labs/checks/condition.ts';
import type { FileSpec } from '../labs/checks/file.ts';
import type { TaskScript } from './family.ts';
import { script, stepComment } from './scripts.ts';
import type { Subtask } from './subtasks.ts';
import { presentItems } from './text.ts';

/** A subtask whose result is a file. Its commands print the content, and are redirected to the file. */
export interface FileQuestion
  extends Pick<Subtask, 'passage' | 'inspect' | 'run' | 'verify' | 'also' | 'wrong' | 'hint' | 'explanation'> {
  /** A file name in the home directory. */
  file: string;
  step: string;
  /** Explains the command in the walkthrough. */
  note?: string;
  /** Commands that show what to compare the file with. Defaults to those of `inspect`. */
  source?: string;
  /** Hides `run`: the user copies its result from the output of `inspect`. The note can show it as `${value}`. */
  isCopied?: boolean;
  /** A noun phrase for the content, which does not reveal it. */
  subject: string;
  why: string;
  as: NonNullable<FileSpec['as']>;
  /** The prefix that `-o name` gives these names, which is accepted too. */
  nameKind?: string;
  with?: FileSpec['with'];
  /** The exact content, or conditions. Names may be in any order, but lines may not. */
  answer: string | { names: readonly string[] } | { lines: readonly string[] } | CheckCondition[];
}

/** Returns the fields of a `file` check that grade the answer. */
export function expectAnswer({
  answer,
  subject,
}: Pick<FileQuestion, 'answer' | 'subject'>): Pick<FileSpec, 'conditions' | 'entries'> {
  if (Array.isArray(answer)) return { conditions: answer };
  if (typeof answer === 'string')
    return { conditions: [{ that: `value == ${JSON.stringify(answer)}`, expect: `only ${subject}`, found: 'value' }] };

  const entries = 'lines' in answer ? answer.lines : answer.names;
  return { entries, conditions: listEntryConditions(entries, subject, 'lines' in answer) };
}

function listEntryConditions(required: readonly string[], subject: string, isOrdered: boolean): CheckCondition[] {
  const items = JSON.stringify(required);
  const entries = 'string(size(value)) + (size(value) == 1 ? " entry: " : " entries: ") + value.join(", ")';
  return [
    {
      that: `value.all(item, item in ${items})`,
      expect: `only ${subject}`,
      found: `(value.filter(item, !(item in ${items})) + [""])[0]`,
      main: true,
    },
    {
      that: `value.sort() == ${items}.sort() || !value.all(item, item in ${items})`,
      expect: `${subject}, with none missing or repeated`,
      found: `(dyn(${items}).filter(item, !(item in value)).map(item, item + " is missing") + [${entries}])[0]`,
      main: true,
    },
    ...(isOrdered
      ? [
          {
            that: `value == ${items} || value.sort() != ${items}.sort()`,
            expect: 'the required order',
            found: `dyn(${JSON.stringify(required.map((_, i) => i))}).filter(i, value[i] != ${items}[i]).map(i, "entry " + string(int(i) + 1) + " is out of order: " + value[i])[0]`,
          },
        ]
      : []),
  ];
}

export function askForFile(question: FileQuestion): Subtask {
  const { file, step, subject, why, as, hint, explanation } = question;
  const source = question.source ?? question.inspect?.replace(/^#(?!>).*\n/gm, '');
  const id = file.replace(/\..*/, '');
  const redirect = (command: string): string => `${command.trimEnd()} > ${file}`;
  const print = as === 'column' ? "printf '%s\\n' $value" : 'echo $value';
  const redirectAll = (scripts: Subtask['also']): TaskScript[] =>
    presentItems(scripts).map((each) => ({ ...each, run: redirect(each.run) }));
  return {
    id,
    steps: [step],
    passage: question.passage,
    checks: [
      {
        id,
        kind: 'file',
        title: `${file} contains ${subject}`,
        why,
        weight: 30,
        path: file,
        as,
        ...((as === 'names' || as === 'column') && { nameKind: question.nameKind ?? '' }),
        ...(question.with && { with: question.with }),
        ...expectAnswer(question),
      },
    ],
    ...(question.inspect && { inspect: question.inspect }),
    run: script(
      stepComment(`Write ${subject} to ${file}`, question.note),
      question.isCopied ? script(`value=$(${question.run})`, redirect(print)) : redirect(question.run),
    ),
    verify: question.verify ?? script(source, `cat ${file}`),
    also: redirectAll(question.also),
    wrong: redirectAll(question.wrong),
    hint,
    explanation,
  };
}
