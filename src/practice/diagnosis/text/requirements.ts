// The sentences that refer to a check. Results are displayed by item, so they name its item if it has one.
import { printable } from '#lib/formats/printable.ts';
import type { CheckResult } from '../../labs/index.ts';
import { listTaskItems } from '../../labs/items/text.ts';
import { phrase } from '../phrases.ts';
import type { DiagnosedTask, Phrase } from '../types.ts';

type Requirement = Pick<CheckResult, 'title' | 'items'>;

/** The messages for a check without a numbered item. */
const titleKeys = { next: 'next', fails: 'verdict.fails', check: 'observed.check', since: 'observed.since' };

function nameItem({ lab }: Pick<DiagnosedTask, 'lab'>, { items }: Requirement): Phrase | undefined {
  if (!items || items.length > 1) return undefined;
  const [number] = items;
  if (number === undefined) return phrase('item.constraints');
  return listTaskItems(lab.task).some(({ isWholeTask }) => isWholeTask)
    ? undefined
    : phrase('item.numbered', { number });
}

export function citeRequirement(
  task: Pick<DiagnosedTask, 'lab'>,
  sentence: keyof typeof titleKeys,
  requirement: Requirement,
  params: Phrase['params'] = {},
): Phrase {
  const item = nameItem(task, requirement);
  return item
    ? phrase(`item.${sentence}`, { ...params, item })
    : phrase(titleKeys[sentence], { ...params, title: printable(requirement.title) });
}

export const nameRequirement = (task: DiagnosedTask, requirement: Requirement): Phrase =>
  nameItem(task, requirement) ?? phrase('subject.requirement', { title: printable(requirement.title) });
