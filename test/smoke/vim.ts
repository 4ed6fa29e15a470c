// Edits the files of a simulated host with the vim that is installed on this computer.
import assert from 'node:assert/strict';
import type { Installation } from './installation.ts';
import { runInTerminal } from './terminal.ts';

interface VimUse {
  command: string;
  /** What vim shows when it has opened the file. */
  opened: RegExp;
  /** Keys, and what the screen shows after them. */
  edits: [keys: string, shown: RegExp][];
  /** A command on the host, and its output afterward. */
  result: [command: string, output: string];
}

const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml';

/** `cat -A` shows a carriage return as ^M. */
const uses: VimUse[] = [
  {
    command: 'vim a.sh',
    opened: /"a\.sh" \[New/,
    edits: [[':s/^/first/\r', /^first/m]],
    result: ['cat -A a.sh', 'first$\n'],
  },
  {
    command: "echo 'key: old' > b.yaml; vim b.yaml",
    opened: /^key: old/m,
    edits: [[':s/old/new/\r', /^key: new/m]],
    result: ['cat -A b.yaml', 'key: new$\n'],
  },
  {
    command: 'kubectl edit ns default',
    opened: /^kind: Namespace/m,
    edits: [[':%s/labels:/&\\r    team: blue/\r', /^ {4}team: blue/m]],
    result: ['kubectl get ns -l team=blue -o name', 'namespace/default\n'],
  },
  {
    command: 'cd /tmp; vim ~/a.sh',
    opened: /^first/m,
    edits: [[':s/first/second/\r', /^second/m]],
    result: ['cat -A a.sh', 'second$\n'],
  },
  {
    command: 'vim /tmp/c.txt',
    opened: /c\.txt" \[New/,
    edits: [
      [':r !hostname\r', /^controlplane/m],
      [`:r !echo "a  b" '"c" & d' $PWD % | grep "^a"\r`, /^a {2}b/m],
      [':%!tr a-c A-C\r', /^A {2}B/m],
    ],
    result: ['cat -A /tmp/c.txt', '$\nControlplAne$\nA  B "C" & d /home/CAndidAte /tmp/C.txt$\n'],
  },
  {
    command: `sudo vim ${manifest}`,
    opened: /^kind: Pod/m,
    edits: [[':1s/$/ # edited/\r', /v1 # edited/]],
    result: [`sudo head -n 2 ${manifest} | cat -A`, 'apiVersion: v1 # edited$\nkind: Pod$\n'],
  },
];

export async function editWithRealVim(installation: Installation): Promise<void> {
  const user = { ...installation, env: { ...installation.env, ...installation.vimVariables } };
  for (const { command, opened, edits, result } of uses) {
    console.log(`  ${command}`);
    await runInTerminal(user, ['ssh', 'controlplane'], async ({ see, type }) => {
      await see(/candidate@controlplane:~\$/);
      type(`${command}; exit\r`);
      await see(opened);
      for (const [keys, shown] of edits) {
        type(keys);
        await see(shown);
      }
      type(':wq\r');
    });
    const { output } = user.run(['ssh', 'controlplane', 'bash', '-s'], `${result[0]}\n`);
    assert.equal(output.replaceAll('\r\n', '\n'), result[1]);
  }
}
