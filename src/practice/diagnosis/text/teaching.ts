// Selects what a user needs who does not know the answer: the rule in the task's own words, and a passage of Docs.
import { escapeRegExp } from '#lib/strings.ts';
import type { CheckResult, DocsPage, Lab } from '../../labs/index.ts';
import { type DocsPassage, findPassage, findPassageWith } from '../../labs/pages/passages.ts';
import { hasError } from '../blame/attempts.ts';
import { listScriptWriters } from '../blame/writers.ts';
import { type Difference, isMissing, isSameSection, isSameSubject, pathOf } from '../compare/difference.ts';
import { listUserChanges } from '../compare/index.ts';
import { subtract } from '../compare/values.ts';
import type { UnstatedAnswer } from '../explain/gaps.ts';
import type { Statement } from '../explain/statement.ts';
import { isAnswerFile } from '../files.ts';
import { hidesFault } from '../hidden.ts';
import type { GradedState } from '../inputs.ts';
import { listOpenChecks, selectPassages } from '../passages.ts';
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
    return subtract(keys, commonKeys).slice(0, 2);
  }
  if (edit.type === 'release') return findReleaseChange(edit)?.path[0] === 'chartVersion' ? ['--version'] : [];
  if (edit.type === 'object') return [];

  const keys = pathOf(edit).filter((key) => typeof key === 'string');
  const fields = keys.filter((key, i) => !isOwnLabelKey(key, keys[i - 1]));
  return subtract(fields, commonKeys).reverse().slice(0, 2);
}

const listUsedFlags = ({ effects }: ScriptStep): string[] =>
  effects?.programs.flatMap(({ argv }) => listFlags(argv.join(' '))) ?? [];

/** Returns the flags of the solution that the user's command lacks, if it has written the wrong thing. */
function listUnusedFlags({ comparison }: TeachingContext, { unstated, commands = [], step }: Statement): string[] {
  if (!unstated?.edit || !step || hasError(step)) return [];

  const writers = comparison ? listScriptWriters(comparison.reference, unstated.edit) : [];
  return subtract([...writers, ...commands].flatMap(listUsedFlags), listFlags(step.line)).slice(0, 2);
}

/** Returns the passage of the item. If that lacks the wrong field, another one of the task's pages may have it. */
function findGapPassage(
  context: TeachingContext,
  check: CheckResult,
  statement: Statement,
  fields: readonly string[],
): DocsPassage | undefined {
  const { task, docs } = context;
  if (!docs) return undefined;

  const terms = fields.length > 0 ? fields : listUnusedFlags(context, statement);
  const { first, cause } = selectPassages(task.lab, [check]);
  // A constraint has no passage, so it gets the one with which the task begins.
  const id = (statement.isHidden && cause) || (first ?? selectPassages(task.lab, listOpenChecks(task.lab)).first);
  const own = findPassage(docs.all, id, terms);

  const [field] = own ? fields : terms;
  if (field === undefined || own?.term) return own;
  return findPassageWith([...docs.all.filter(({ id }) => id === own?.page.id), ...docs.related], field) ?? own;
}

/**
 * A name that is also an English word, such as `to`, counts only as code. A longer one can be spelled out, such as the
 * "binding mode" for `volumeBindingMode`.
 */
function namesTerm(text: string, term: string): boolean {
  const searched = /^[a-zA-Z][a-z]*$/.test(term) ? (text.match(/`[^`]+`/g)?.join(' ') ?? '') : text;
  const words = term.split(/(?=[A-Z][a-z])/);
  const isSpelledOut =
    words.length > 1 && text.toLowerCase().includes(words.slice(-2).join(' ').toLowerCase().replace(/s$/, ''));
  return isSpelledOut || new RegExp(`(?<![\\w-])${escapeRegExp(term)}(?![\\w-])`).test(searched);
}

/** A later sentence may not make sense by itself. */
const firstSentenceOf = (text: string): string => text.split(/(?<=\.) (?=[A-Z`])/)[0] ?? '';

/** Returns what these texts say about the first term that any of them names without the answer. */
function selectRule(
  texts: readonly string[],
  terms: readonly string[],
  hasNoAnswer: (text: string) => boolean,
): string[] {
  const withoutAnswer = (text: string): string => [text, firstSentenceOf(text)].find(hasNoAnswer) ?? '';
  const rules = terms.map((term) => texts.map(withoutAnswer).filter((text) => namesTerm(text, term)));

  return rules.find(({ length }) => length > 0)?.slice(0, 2) ?? [];
}

/**
 * The rule has the texts of the task that are about the wrong field. If that is unknown, it has the check's
 * reason and one hint. Whatever has the answer follows later. A lesson replaces all texts that do not name the field.
 */
function describeGap(
  lab: Lab,
  check: CheckResult,
  { edit, values }: UnstatedAnswer,
  terms: readonly string[],
  finished: readonly string[],
  { lesson, step }: Statement,
): Omit<KnowledgeGap, 'passage'> {
  const hasNoAnswer = (text: string): boolean => !values.some((value) => hasValue(text, value));
  const reasons = check.why ? [check.why] : [];
  const hints = subtract(listHintsFor(lab, check), [...reasons, ...finished]);
  const texts = [...reasons, ...hints];
  if (lesson) {
    const field = terms.slice(0, 1);
    const rule = selectRule(texts, field, hasNoAnswer);
    return {
      rule,
      lesson,
      details: subtract(texts, rule).filter((text) => field.some((term) => namesTerm(text, term))),
    };
  }

  // The reason for a constraint applies to whatever violates it.
  const ofConstraint = check.items?.length === 0 ? reasons.filter(hasNoAnswer) : [];
  const rule =
    terms.length > 0
      ? [...new Set([...ofConstraint, ...selectRule(texts, terms, hasNoAnswer)])]
      : [...reasons.filter(hasNoAnswer), ...hints.filter(hasNoAnswer).slice(0, 1)];
  // Once the user has written the field, or has a rule for it, other texts are about what they have got right. Those can
  // also lead to a hidden fault.
  const isWritten = step !== undefined && edit !== undefined && !isMissing(edit);
  const isSelective = terms.length > 0 && (isWritten || rule.length > 0 || hidesFault(lab));
  const isRelevant = (text: string): boolean =>
    !isSelective || !hasNoAnswer(text) || terms.some((term) => namesTerm(text, term));

  return { rule, details: subtract(texts, rule).filter(isRelevant) };
}

/** Returns the task's hints that are about a given field or file which the user has repaired, and about none that remains. */
function listFinishedHints({ task, state, comparison }: TeachingContext): string[] {
  if (!comparison) return [];

  const { differences } = comparison;
  const open = differences.flatMap((each) => [...listNames(each), ...(each.host ? [each.subject] : [])]);
  const repaired = listUserChanges(task, state).flatMap((change) => {
    if (change.type === 'lines' && change.host)
      return differences.some((each) => isSameSubject(each, change)) ? [] : [change.subject];

    // A change of the user's undoes itself, so its `reference` is the value at the start.
    const isGiven = change.type === 'field' && change.reference !== undefined;
    return isGiven && !differences.some((each) => isSameSection(each, change)) ? listNames(change).slice(0, 1) : [];
  });

  const isAbout = (text: string, terms: readonly string[]): boolean => terms.some((term) => namesTerm(text, term));
  return task.lab.hints.filter(
    (text) => isAbout(text.match(/`[^`]+`/g)?.join(' ') ?? '', repaired) && !isAbout(text, open),
  );
}

export function teach(context: TeachingContext, statement: Statement): Pick<Diagnosis, 'gap' | 'finishedHints'> {
  const { task, results } = context;
  const { unstated } = statement;
  const check = results.find(({ id }) => id === unstated?.check) ?? results[0];
  const finished = listFinishedHints(context);
  const ofHints = finished.length > 0 ? { finishedHints: finished } : {};
  if (!unstated || !check) return ofHints;

  const { edit, mayBeOmission } = unstated;
  const fields = edit && !isAnswerFile(task, edit) ? listNames(edit) : [];
  const passage = findGapPassage(context, check, statement, fields);
  return {
    ...ofHints,
    gap: {
      ...describeGap(task.lab, check, unstated, fields, finished, statement),
      passage,
      check: check.id,
      ...(mayBeOmission && { mayBeOmission }),
    },
  };
}
