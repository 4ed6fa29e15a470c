// Diagnoses the work of a script, as if a user had typed its commands.
import { loadTranslations } from '#app/content/translations.ts';
import { listCheckNotes } from '#app/ui/text/diagnosis.ts';
import { formatPhrase, formatPhrases } from '#practice/diagnosis/phrases.ts';
import {
  recordLines,
  recordReference,
  recordScript,
  type ScriptRun,
  splitScript,
} from '#practice/diagnosis/scripts.ts';
import type { DiagnosedTask, Diagnosis, Phrase, RepairStep, Work } from '#practice/diagnosis/types.ts';
import type { CheckResult, Lab } from '#practice/labs/index.ts';
import { formatRepairMarkdown } from '#practice/session/hints/text.ts';
import { prepareLabCached } from '../labs/learner.ts';
import { describeSubmission, type Submission, submitWork } from './submission.ts';

export interface ScriptDiagnosis extends Submission {
  /** The first lines that a user would read. */
  text: string;
}

const listKeys = ({ key, params }: Phrase): string[] => [
  key,
  ...Object.values(params).flatMap((value) => (typeof value === 'object' ? listKeys(value) : [])),
];

const listPhrases = (diagnosis: Diagnosis | undefined): readonly Phrase[] => diagnosis?.what ?? [];

/** Keys are random. */
const maskEncoded = (text: string): string =>
  text.replace(/[\w+/]{43,}=*/g, (word) => (/[A-Z]/.test(word) && /\d/.test(word) ? '<encoded>' : word));

/** The kind, the sentences, the repair, and the keys of their messages. */
export function formatDiagnosis(diagnosis: Diagnosis | undefined): string {
  if (!diagnosis) return 'none';
  const { isHidden, kind, command = '-', repair } = diagnosis;
  const what = listPhrases(diagnosis);
  const words = loadTranslations('en');
  const steps = maskEncoded(formatRepairMarkdown(repair, words))
    .replace(/^```\w*$/gm, '')
    .split('\n')
    .filter(Boolean);
  const keys = new Set([diagnosis.where, ...what, ...repair.flatMap(({ text }) => text ?? [])].flatMap(listKeys));
  steps.push(`Keys: ${[...keys].join(' ')}`);
  return [`${isHidden ? 'hidden ' : ''}${kind} ${command}: ${formatPhrases(what, words)}`, ...steps].join('\n  ');
}

export class ScriptedTask {
  readonly task: DiagnosedTask;
  readonly solution: ScriptRun;

  constructor(lab: Lab, { state, before } = prepareLabCached(lab)) {
    this.task = { lab, before, start: state };
    this.solution = recordReference(this.task, lab.incident ? '' : lab.solution);
  }

  diagnoseScript(script: string): ScriptDiagnosis {
    return this.diagnoseWork(recordLines(this.task, splitScript(script)));
  }

  /** Returns the work after each command of the solution that changes something, except the last. */
  listPrefixes(): Work[] {
    const { steps } = this.solution;
    return steps.flatMap((step, i) =>
      step.loadBefore() && step.after !== this.solution.state
        ? [{ steps: steps.slice(0, i + 1), state: step.after }]
        : [],
    );
  }

  diagnoseWork(work: Work, hasRepair = true): ScriptDiagnosis {
    const submission = submitWork(this.task, work, this.solution, !hasRepair);
    return { ...submission, text: formatPhrases(listPhrases(submission.diagnosis), loadTranslations('en')) };
  }
}

const maxDiffLines = 16;

/** Leaves out the context lines of a diff, and the end of a whole manifest. */
function formatStep({ text, command, edit = [] }: RepairStep): string[] {
  const changed = edit.filter((line) => /^[-+@]/.test(line));
  return [
    ...(text ? [formatPhrase(text, loadTranslations('en'))] : []),
    ...(command ? `$ ${command}`.split('\n') : []),
    ...changed.slice(0, maxDiffLines).map((line) => `  ${line}`),
    ...(changed.length > maxDiffLines ? [`  (${changed.length - maxDiffLines} more lines)`] : []),
  ];
}

export interface DiagnosedScript {
  name: string;
  task: DiagnosedTask;
  work: Work;
  /** Those of the failed checks. */
  results: readonly CheckResult[];
  diagnosis: Diagnosis;
}

/** Returns what a user reads for each script: the sentences of the diagnosis, a line about its hints, and the repair. */
export function describeWrongScripts(lab: Lab, describeHints?: (script: DiagnosedScript) => string): string {
  // The search for the author's sentence would only run each script a second time.
  const scripted = new ScriptedTask({ ...lab, wrong: {} }, prepareLabCached(lab));
  const lines = Object.entries(lab.wrong).flatMap(([name, script]) => {
    const work = recordScript(scripted.task, script);
    const submission = scripted.diagnoseWork(work);
    const { diagnosis, text, results } = submission;
    if (!diagnosis) return [`${name}: none`, `  ${describeSubmission(submission)}`];

    const hints = describeHints?.({ name, task: scripted.task, work, results, diagnosis });
    const { isHidden, kind, repair, gap } = diagnosis;
    const notes = [
      ...(gap ? ['(not stated in the task)'] : []),
      ...listCheckNotes({ diagnosis }, loadTranslations('en')),
      describeSubmission(submission),
      ...(hints ? [hints] : []),
    ];
    const steps = [...notes, ...repair.flatMap(formatStep)].map((line) => `  ${line}`.trimEnd());
    return [`${name}: ${isHidden ? 'hidden ' : ''}${kind}: ${text}`, ...steps];
  });
  // Times and numbers of commands would change with each line that a script gains.
  return maskEncoded(lines.join('\n'))
    .replace(/\bat \d+(:\d\d)+\b/g, 'at <time>')
    .replace(/--retry \d+/g, '--retry <n>');
}
