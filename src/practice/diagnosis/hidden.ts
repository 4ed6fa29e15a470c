// Decides whether finding a fault is the task. Checks, hints, `why` and Live all use this rule.
import type { CheckResult, Lab } from '../labs/index.ts';

/** These checks test that something works again. A task that has none of them, but an answer file, only asks for a report. */
const kindsOfRepairs = ['converge', 'dns', 'probe', 'reboot', 'health'];

/** Whether the cause of a failure is the answer, which checks and early hints must not give away. */
export function hidesFault(lab: Lab): boolean {
  if (lab.hidesFault !== undefined) return lab.hidesFault;
  if (lab.incident) return true;
  if (lab.source && lab.steps) return false;
  const kinds = lab.checks.map(({ kind }) => kind);
  const isInspection = kinds.includes('file') && !kinds.some((kind) => kindsOfRepairs.includes(kind));
  return lab.domain === 'troubleshooting' && !isInspection;
}

/** Whether a check belongs only to items that say what to do. */
export const isStated = ({ statedItems = [] }: Lab, { items = [] }: Pick<CheckResult, 'items'>): boolean =>
  items.length > 0 && items.every((item) => statedItems.includes(item));

/** Whether the fault is still among the causes of these failures. */
export const hidesCauseOf = (lab: Lab, failures: readonly CheckResult[]): boolean =>
  hidesFault(lab) && (failures.length === 0 || failures.some((result) => !isStated(lab, result)));
