// Selects what a user needs who does not know the answer: the rule in the task's own words, and a passage of Docs.
import type { CheckResult, DocsPage, Lab } from '../../labs/index.ts';
import { type DocsPassage, findPassage, type PassageQuery } from '../../labs/pages/passages.ts';
import { hasError } from '../blame/attempts.ts';
import { listScriptWriters } from '../blame/writers.ts';
import { type Difference, isRestart, pathOf } from '../compare/difference.ts';
import { parseObjectId } from '../compare/objects.ts';
import { subtract } from '../compare/values.ts';
import { listNewValues, type UnstatedAnswer } from '../explain/gaps.ts';
import type { Statement } from '../explain/statement.ts';
import { baseNameOf, isAnswerFile } from '../files.ts';
import { hidesFault } from '../hidden.ts';
import { type GradedState, readsField, readsSubject } from '../inputs.ts';
import type { ScriptStep } from '../scripts.ts';
import type { Comparison } from '../search/comparison.ts';
import type { Diagnosis, KnowledgeGap } from '../types.ts';
import { hasValue } from '../words.ts';
import { findReleaseChange } from './states.ts';

export interface TaskDocs {
  all: readonly DocsPage[];
  /** The pages of the task, its main one first. */
  related: readonly DocsPage[];
}

export interface TeachingContext extends GradedState {
  docs: TaskDocs | undefined;
  /** Undefined in an incident or a step. */
  comparison: Comparison | undefined;
}

/** Returns the task's hints for this check, then those for its item, and then those for the whole task. */
function listHintsFor(lab: Lab, { id, items = [] }: CheckResult): string[] {
  // The last hint of a troubleshooting task nearly names its fault, and those of an incident may be about another one.
  const available = hidesFault(lab) ? lab.hints.slice(0, lab.incident ? 0 : -1) : lab.hints;
  const siblings = lab.checks.filter((spec) => spec.items?.some((item) => items.includes(item))).map((spec) => spec.id);
  const select = (applies: (checks: readonly string[]) => boolean): string[] =>
    available.filter((_, i) => applies(lab.hintChecks?.[i] ?? []));

  const own = select((checks) => checks.includes(id));
  const related = own.length > 0 ? own : select((checks) => checks.some((each) => siblings.includes(each)));
  return [...related, ...select((checks) => checks.length === 0)];
}

const listFlags = (text: string): string[] => text.match(/(?<![\w-])--[a-z][\w-]*/g) ?? [];

const commonKeys = ['spec', 'template', 'metadata', 'containers', 'data', 'name', 'value'];

const labelMaps = ['labels', 'annotations', 'selector', 'nodeSelector', 'matchLabels'];

/** Without a prefix, a label key such as `app` means something only to its application. A `selector` can also have fields. */
const isOwnLabelKey = (key: string, parent = ''): boolean =>
  labelMaps.includes(parent) && !key.includes('/') && !['matchLabels', 'matchExpressions'].includes(key);

/** Returns the field, the flag or the key that an edit writes, followed by what contains it. */
function listNames(edit: Difference): string[] {
  if (edit.type === 'lines') {
    const lines = edit.reference.length > 0 ? edit.reference : edit.mine;
    const keys = lines.flatMap((line) => /^(?:\s*- )?\s*((?:--)?[a-zA-Z][\w./-]*)/.exec(line)?.[1] ?? []);
    return subtract(keys, commonKeys).slice(0, 3);
  }
  if (edit.type === 'release') return findReleaseChange(edit)?.path[0] === 'chartVersion' ? ['--version'] : [];
  if (edit.type === 'object') return [parseObjectId(edit.subject).kind];

  const keys = pathOf(edit).filter((key) => typeof key === 'string');
  const fields = keys.filter((key, i) => !isOwnLabelKey(key, keys[i - 1]));
  return subtract(fields, commonKeys).reverse().slice(0, 3);
}

/** Returns the programs, subcommands and flags of a command. */
function listCommandWords({ effects }: ScriptStep): string[] {
  const runs = effects?.programs.filter(({ argv }) => !/^(ssh|sudo|sleep|cat|tee|echo)$/.test(argv[0] ?? '')) ?? [];
  return runs.flatMap(({ argv, verb }) => [
    verb ? `kubectl ${verb}` : argv.slice(0, 2).join(' '),
    ...listFlags(argv.join(' ')),
  ]);
}

function createQuery(
  { task, comparison }: TeachingContext,
  check: CheckResult,
  edit: Difference | undefined,
  { commands = [], step }: Pick<Statement, 'commands' | 'step'> = {},
): PassageQuery {
  const writers = edit && comparison ? listScriptWriters(comparison.reference, edit) : [];
  const words = [...writers, ...commands].flatMap(listCommandWords);
  const fields = edit && !isAnswerFile(task, edit) ? listNames(edit) : [];
  // Only a command that has written the wrong thing may have lacked a flag.
  const isWritten = step !== undefined && edit !== undefined && !hasError(step);
  const unusedFlags = isWritten ? subtract(listFlags(words.join(' ')), listFlags(step.line)) : [];
  const subject = edit && (edit.host ? baseNameOf(edit.subject) : parseObjectId(edit.subject).kind);

  return {
    names: fields.length > 0 ? fields : unusedFlags,
    values: [...(edit ? listNewValues(edit).slice(0, 6) : []), ...(subject ? [subject] : []), ...words],
    context: [check.title, check.why, check.findings[0]?.expected, ...listHintsFor(task.lab, check)].join(' '),
  };
}

const lookUp = ({ docs }: TeachingContext, query: PassageQuery): DocsPassage | undefined =>
  docs && findPassage(docs.all, docs.related, query);

/** The first hint has the check's reason and one hint of the task. Whatever has the answer follows later. */
function describeGap(lab: Lab, check: CheckResult, { values }: UnstatedAnswer): Omit<KnowledgeGap, 'passage'> {
  const hasNoAnswer = (text: string): boolean => !values.some((value) => hasValue(text, value));
  const reasons = check.why ? [check.why] : [];
  const hints = subtract(listHintsFor(lab, check), reasons);

  const rule = [...reasons.filter(hasNoAnswer), ...hints.filter(hasNoAnswer).slice(0, 1)];
  return { rule, details: subtract([...reasons, ...hints], rule) };
}

/** Returns the difference from the solution that a check reads. */
function findReadDifference(context: TeachingContext, check: CheckResult): Difference | undefined {
  const view = { ...context, results: [check] };
  const read = context.comparison?.differences.filter((each) => !isRestart(each) && readsSubject(view, each)) ?? [];
  return read.find((each) => readsField([check], each)) ?? read[0];
}

export function teach(context: TeachingContext, statement: Statement): Pick<Diagnosis, 'gap' | 'passages'> {
  const { task, results } = context;
  const { unstated } = statement;
  const taught = unstated && (results.find(({ id }) => id === unstated.check) ?? results[0]);

  const entries = results.flatMap((check) => {
    const query =
      check === taught
        ? createQuery(context, check, unstated?.edit, statement)
        : createQuery(context, check, findReadDifference(context, check));
    // The checks of an incident are the same for every fault.
    const passage = check === taught || !task.lab.incident ? lookUp(context, query) : undefined;
    return passage ? [[check.id, passage] as const] : [];
  });
  const passages = Object.fromEntries(entries);

  if (!unstated || !taught) return { passages };
  return { passages, gap: { ...describeGap(task.lab, taught, unstated), passage: passages[taught.id] } };
}
