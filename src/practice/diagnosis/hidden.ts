// Decides whether finding a fault is the task. Checks, hints, `why` and Live all use this rule.
import type { Lab } from '../labs/index.ts';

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
