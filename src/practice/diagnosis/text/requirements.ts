// The sentences that refer to a check. Results are displayed by item, so they name its item if it has one.
import { printable } from '#lib/formats/printable.ts';
import type { CheckResult } from '../../labs/index.ts';
import { phrase } from '../phrases.ts';
import type { Phrase } from '../types.ts';

export type Requirement = Pick<CheckResult, 'title' | 'items'>;

/** The messages for a constraint, or for a task without items. */
const titleKeys = {
  name: 'subject.requirement',
  next: 'next',
  fails: 'verdict.fails',
  check: 'observed.check',
  since: 'observed.since',
};

export function citeRequirement(
  sentence: keyof typeof titleKeys,
  { title, items = [] }: Requirement,
  params: Phrase['params'] = {},
): Phrase {
  const [item] = items;
  return item !== undefined && items.length === 1
    ? phrase(`item.${sentence}`, { ...params, item })
    : phrase(titleKeys[sentence], { ...params, title: printable(title) });
}

export const nameRequirement = (requirement: Requirement): Phrase => citeRequirement('name', requirement);
