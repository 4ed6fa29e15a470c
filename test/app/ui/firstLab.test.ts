import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { pty, start } from './ptyApp.ts';

/** A minimal editor that shows the file and replaces a word on input. */
const editor = `#!/bin/sh
[ "$1" = --version ] && exit
printf 'EDITING %s' "$(cat "$1")"
head -n 1 >/dev/null
sed -i.bak s/before/after/ "$1"
`;

it.skipIf(!pty || process.platform === 'win32')(
  'runs kubectl, a pipe and an editor, restores the screen on exit, and resumes where it left off',
  async () => {
    const first = start();
    const { child, see, isAlternate, exit, screen, home } = first;
    writeFileSync(join(home, 'vi'), editor, { mode: 0o755 });
    await see(/Where do you want to begin\?/);
    expect(isAlternate()).toBe(true);
    child.write('2');
    await see('Search');
    child.write('\r');
    await see('base:~$');
    child.write('kubectl get nodes -o name\rk get nodes -o name | grep -c control\r');
    await see(/node\/controlplane.*-c control\n1\n/s);
    child.write('echo before > x; vi x\r');
    await see('EDITING before');
    expect(isAlternate()).toBe(false);
    child.write('\r');
    await see(/vi x\n[^\n]*:~\$ *\n/);
    expect(isAlternate()).toBe(true);
    child.write('cat x\r');
    await see('\nafter\n');
    child.write('cd /opt\r');
    await see('base:/opt$');
    child.resize(80, 24);
    screen.resize(80, 24);
    await see(/^.{72}\^G Menu/m);
    child.write('\x1b[21~');
    expect(await exit()).toBe(0);
    expect(isAlternate()).toBe(false);
    const again = start(80, 24, home, ['open']);
    await again.see('base:/opt$');
    again.child.write('\x1b[A\x1b[A');
    await again.see('base:/opt$ cat x');
  },
);
