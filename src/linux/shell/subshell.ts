// The execution state that a subshell inherits from its parent.
import { uninheritedTraps } from './frames.ts';
import type { Shell } from './types.ts';

/** Copies the state that the Shell constructor does not already take from the parent. */
export function inheritExecutionState(child: Shell, parent: Shell): void {
  child.atPrompt = parent.atPrompt;
  child.source = parent.source;
  child.place = parent.place;
  child.status = parent.status;
  child.depth = parent.depth;
  child.calls = parent.calls;
  child.command = parent.command;
  child.trapping = parent.trapping;
  child.indirection = parent.indirection;
  child.loops = parent.loops;
  child.scripts = parent.scripts;
  child.level = parent.level + 1;
  child.lastPid = parent.lastPid;
  child.jobs = [...parent.jobs];
  child.umask = parent.umask;
  for (const [number, stream] of parent.descriptors) child.descriptors.set(number, stream);

  // Ignored signals stay ignored in a subshell. Other traps run only in the shell that set them, unless an option
  // makes them inherited.
  const silent = ['EXIT', ...uninheritedTraps(parent)];
  for (const [signal, action] of parent.traps)
    if (action === '' || (/^(?:DEBUG|ERR|RETURN)$/.test(signal) && !silent.includes(signal)))
      child.traps.set(signal, action);

  child.substitutions = parent.substitutions;
  child.match = parent.match;
  child.pipeStatus = parent.pipeStatus;
}
