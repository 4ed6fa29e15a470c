// Explains a command that ran on the wrong kind of host, and names the login that it needs.

import { findHostMismatch } from '#cluster/hostRoles.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { isDirectory } from '#linux/host/index.ts';
import { joinSentences } from '../objects.ts';
import { sentence, step } from '../steps.ts';
import type { Answer, Cause, CommandTrace, Sentence, WhyContext } from '../types.ts';
import { inCommand } from './proposals.ts';

const maxLogins = 4;

/** `taskHost` is preferred if the command can work there. */
export function findWrongHost(
  trace: CommandTrace,
  { cluster: { state } }: WhyContext,
  taskHost = state.attempt?.host ?? state.examTask?.host,
): Answer | undefined {
  const mismatch = findHostMismatch(state, trace, taskHost);
  if (!mismatch) return undefined;

  const { host, role, needed, isFile, kubeadmCommand } = mismatch;
  const all = mismatch.nodes.map(({ name }) => name);
  const names = taskHost && all.includes(taskHost) ? [taskHost] : all.slice(0, maxLogins);
  const [node = ''] = names;
  const params = { host: host.name, node, path: needed };
  const blame = (text: Sentence): Cause => ({ kind: 'wrongHost', text, where: [inCommand] });
  if (role === 'node' || role === 'newNode') {
    const logins = names.map((name) => `\`ssh ${name}\``).join(', ');
    const login = names.length > 1 ? sentence('slips.logInToOne', { logins }) : sentence('slips.logIn', { node });
    const reason = sentence(role === 'node' ? 'slips.notNode' : 'slips.alreadyJoined', { host: host.name, needed });
    return { steps: [], cause: blame(joinSentences(reason, login)) };
  }

  const isUpgrade = kubeadmCommand?.startsWith('upgrade') && state.hosts.includes(host);
  const flags = mismatch.nodes.some((each) => isDirectory(each, needed)) ? '-ld' : '-l';
  const [place, reason] = role === 'taskHost' ? ['onTaskHost', 'notTaskHost'] : ['onControlPlane', 'wrongHost'];
  const shown = step(sentence(`slips.${place}`, params), `sudo ls ${flags} ${quoteWord(needed)}`, needed, node);
  return {
    steps: isFile ? [shown] : [],
    cause: blame(
      joinSentences(sentence(`slips.${reason}`, params), isUpgrade ? sentence('slips.upgradeNode') : undefined),
    ),
  };
}
