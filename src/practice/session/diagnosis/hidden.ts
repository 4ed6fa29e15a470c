// Decides whether finding a fault is the task.
import type { Lab } from '../../labs/index.ts';

/** These checks test that something works again. A task that has none of them, but an answer file, only asks for a report. */
const kindsOfRepairs = ['converge', 'dns', 'probe', 'reboot', 'health'];

const asksForCause =
  /\b(find (out why|the (root )?cause)|fix|repair|troubleshoot|diagnose|(identify|determine) (the cause|why))\b/i;

/** Whether the cause of a failure is the answer, which checks and early hints must not give away. */
export function hidesFault({ domain, incident, source, steps, task, checks }: Lab): boolean {
  if (incident) return true;
  if (source && steps) return false;
  const kinds = checks.map(({ kind }) => kind);
  const isInspection = kinds.includes('file') && !kinds.some((kind) => kindsOfRepairs.includes(kind));
  return asksForCause.test(task) || (domain === 'troubleshooting' && !isInspection);
}
