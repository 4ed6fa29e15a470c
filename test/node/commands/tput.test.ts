// tput prints the sequences of xterm-256color.
import { expect, it } from 'vitest';
import { rootShell } from './rootShell.ts';

it('prints capabilities, and fails for an unknown one', async () => {
  const run = await rootShell('standard', 'node01');
  expect(await run("for c in 'setaf 1' 'setab 12' 'setaf 100' 'cup 1 2' sgr0 colors; do tput $c; done | cat -v")).toBe(
    '^[[31m^[[104m^[[38;5;100m^[[2;3H^[(B^[[m256\n',
  );
  expect(await run('tput nope; echo $?; TERM= tput bold; echo $?')).toBe(
    "tput: unknown terminfo capability 'nope'\n4\ntput: No value for $TERM and no -T specified\n2\n",
  );
});
