// Tests the shells that read their commands from a pipe.
import { expect, it } from 'vitest';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

it.each([
  ['echo whoami | ssh node01 sudo bash', 'root\n'],
  ["printf 'sudo -i\\npwd\\nexit 4\\necho $? $USER\\n' | ssh node01", '/root\n4 candidate\n'],
  ["printf 'sudo su -\\nsu nobody -s /bin/bash\\nwhoami\\n' | bash", 'nobody\n'],
  ["printf 'read x\\n(data\\necho $x\\n' | bash", '(data\n'],
  [
    "printf 'cat <<E\\n# a\\n\\nE\\n\\n# b\\nif true\\nthen nope\\nfi\\n' | bash",
    '# a\n\nbash: line 8: nope: command not found\n',
  ],
  [
    "printf 'echo a\\nfi\\necho b\\n' | bash; echo $?",
    "a\nbash: line 2: syntax error near unexpected token `fi'\nbash: line 2: `fi'\n2\n",
  ],
  ['printf \'set -e\\ntrap "echo end" EXIT\\nfalse\\necho b\' | bash', 'end\n'],
  [
    "printf 'echo a\\nchroot /host\\nsystemctl is-active kubelet\\n' | kubectl debug node/node01 -qi --image=ubuntu --profile=sysadmin -- bash",
    'a\nactive\n',
  ],
])('%s', async (line, output) => {
  const screen = await new TerminalDriver(initialClusterState('standard')).type(line);
  expect(screen.slice(screen.indexOf('\n') + 1)).toBe(output);
});
