// Builds a subtask from requirements that each set some fields of the same manifest or patch.

import type { CheckCondition } from '../labs/checks/condition.ts';
import type { CheckTarget } from '../labs/checks/target.ts';
import type { PassageId } from '../labs/pages/references.ts';
import { expectValue, objectCheck, type TaskCheck } from './checks.ts';
import { type Fields, fieldsAt, mergeFields } from './manifests.ts';
import { spareScript, taskScript } from './scripts.ts';
import { linkToChecks, type Subtask } from './subtasks.ts';
import { code, type OptionalItems, paragraph, presentItems } from './text.ts';

export interface Requirement {
  id: string;
  step: string;
  /** Set if another passage teaches it than the rest of the manifest. */
  passage?: PassageId;
  /** Names the field or the command. It must make sense without the other hints, and defaults to the explanation. */
  hint?: string;
  explanation: string;
  checks: OptionalItems<TaskCheck>;
  fields: Fields;
  /** Replaces `fields` in a `wrong` script. */
  mistake?: { comment: string; fields: Fields };
}

/** `render` turns the merged fields of all requirements into a script. */
export function combineRequirements(
  passage: PassageId,
  optional: OptionalItems<Requirement>,
  render: (fields: Fields) => string,
): Subtask & { fields: Fields; explanation: string } {
  const requirements = presentItems(optional);
  const fields = mergeFields(...requirements.map((each) => each.fields));
  return {
    fields,
    steps: requirements.map((each) => ({ ...linkToChecks(each.step, each.checks), passage: each.passage ?? passage })),
    passage,
    checks: requirements.flatMap(({ checks }) => checks),
    run: render(fields),
    wrong: requirements.map(({ id, mistake, checks }, missed) => {
      const run = render(
        mergeFields(...requirements.map((each, i) => (i === missed ? (mistake?.fields ?? {}) : each.fields))),
      );
      const check = presentItems(checks)[0]?.id ?? id;
      return mistake ? { ...taskScript(id, mistake.comment, run), breaks: [check] } : spareScript(check, run);
    }),
    hint: requirements.map(({ hint, explanation, checks }) => linkToChecks(hint ?? explanation, checks)),
    explanation: paragraph(...new Set(requirements.map(({ explanation }) => explanation))),
  };
}

interface ObjectRequirement extends Omit<Requirement, 'explanation' | 'checks'> {
  title: string;
  /** The effect of the fields. It is both the check's `why` and the explanation. */
  why: string;
  conditions: OptionalItems<CheckCondition>;
}

/** A requirement that one `object` check grades. */
export const requireFields = (
  target: CheckTarget,
  { title, why, conditions, ...requirement }: ObjectRequirement,
): Requirement => ({
  ...requirement,
  explanation: why,
  checks: [objectCheck(target, requirement.id, title, why, ...conditions)],
});

export interface Setting extends Pick<ObjectRequirement, 'step' | 'passage' | 'title' | 'why'> {
  path: string;
  value: string | number | boolean;
  /** A wrong value, and a sentence on it. */
  wrong?: [value: unknown, comment: string];
  /** Other fields that would defeat the setting, and the condition that rules them out. A mistake replaces `wrong`. */
  conflict?: { condition: CheckCondition; mistake?: Requirement['mistake'] };
}

/** A requirement that one field has a value. */
export const requireSetting = (target: CheckTarget, { path, value, wrong, conflict, ...texts }: Setting): Requirement =>
  requireFields(target, {
    ...texts,
    id: (path.split('.').at(-1) ?? path).replace(/[A-Z]+/g, (letters) => `-${letters.toLowerCase()}`),
    hint: `Set ${code(path)}.`,
    conditions: [expectValue(`object.${path}`, value, `${path.split('.').at(-1)}: ${value}`), conflict?.condition],
    fields: fieldsAt(path, value),
    ...(wrong && { mistake: { comment: wrong[1], fields: fieldsAt(path, wrong[0]) } }),
    ...(conflict?.mistake && {
      mistake: { ...conflict.mistake, fields: mergeFields(fieldsAt(path, value), conflict.mistake.fields) },
    }),
  });
