// A lab in a single file, with the built program.
// @module-tag nightly
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { openHome } from './typedHome.ts';

const lab = `task: Copy the note.
files: {note.txt: done}
given: [~/note.txt]
checks: [{kind: file, path: ~/answer.txt, conditions: [{that: value == "done", expect: done}]}]
solution: |
  cat ~/note.txt
  cp ~/note.txt ~/answer.txt
`;

it('starts a file from Windows as an untrusted lab, and reads nothing beside it', () => {
  const { home, type } = openHome();
  writeFileSync(join(home, 'note.yaml'), `\ufeff${lab.replaceAll('\n', '\r\n')}`, 'utf16le');
  for (const name of ['solution.sh', 'index.json']) writeFileSync(join(home, name), 'invalid');
  expect(type('cka-lab start gone.yaml')).toMatchInlineSnapshot(`
    "cka-lab: Cannot start gone.yaml: the file does not exist.
    "
  `);
  type('cka-lab start note.yaml');
  expect(type('cka-lab shell', 'cka-lab start note.yaml\n')).toMatchInlineSnapshot(`
    "cka-lab: this command is not available on the hosts of a lab from a file or a directory.
    Run it outside this shell, or run "cka-lab stop" first.
    "
  `);
  expect(type('cka-lab ssh base bash -s', type('cka-lab solution --script'))).toBe('done');
  expect(JSON.parse(type('cka-lab check --json')).points).toBe(100);
});

it.runIf(process.platform !== 'win32').each(['shell --native', 'shell'])(
  'starts ~/FILE in %s, and then no longer needs the file',
  (shell) => {
    const { home, type } = openHome();
    const path = join(home, 'my note.yml');
    writeFileSync(path, lab);
    expect(type(`cka-lab ${shell}`, "cka-lab start ~/'my note.yml' > /dev/null\n")).toBe('');
    rmSync(path);
    type('cka-lab reset');
    expect(JSON.parse(type(`cka-lab ${shell}`, 'cp note.txt answer.txt\ncka-lab check --json\n')).points).toBe(100);
  },
);

it('explains why a file cannot be started', () => {
  const { home, type } = openHome();
  writeFileSync(join(home, 'pod.yaml'), 'kind: Pod');
  writeFileSync(join(home, 'beside.yaml'), `${lab}prepare: [kubectl apply -f pod.yaml]`);
  const script = 'touch simulated.yaml; for name in pod beside simulated; do cka-lab start $name.yaml; done\n';
  expect(type('cka-lab shell', script)).toMatchInlineSnapshot(`
    "cka-lab: Cannot start pod.yaml: the file is not a lab, which needs the keys "task" and "checks".
    cka-lab: The lab's setup step "kubectl apply -f pod.yaml" failed: error: the path "pod.yaml" does not exist
    cka-lab: Cannot start simulated.yaml: the file does not exist on your computer (files on the simulated hosts are not read).
    "
  `);
});

it('suggests a command that a shell accepts', () => {
  const { home, type } = openHome();
  writeFileSync(join(home, 'note(1).yaml'), lab);
  expect(type('cka-lab lab validate note(1).yaml')).toMatch(/ lab test ['"]note\(1\)\.yaml['"]`/);
});

it.each(['kubelet', 'containerd'])('opens a lab only once the Node shows that %s has stopped', (unit) => {
  const { home, type } = openHome();
  writeFileSync(join(home, 'node.yaml'), `---\n${lab}prepare: [ssh node01 systemctl stop ${unit}]\n--- # end\n\n---`);
  type('cka-lab start node.yaml');
  expect(type('kubectl get node node01 --no-headers').split(/ +/)[1]).toBe('NotReady');
});

it('plays a built-in task, unless its ID is also a path', () => {
  const { home, type } = openHome();
  const play = (id: string) => JSON.parse(type(`cka-lab play ${id} --json`));
  expect(play('gen-rbac-2-7').id).toBe('gen-rbac-2-7');
  expect(play('st-static-pv-pod').id).toBe('st-static-pv-pod');
  expect(type('cka-lab play st-static-pv-pdo')).toContain(
    'Unknown lab "st-static-pv-pdo". Did you mean st-static-pv-pod?',
  );

  const refusals = ['dr-pdb', 'etcd', 'mock-a', 'gen-rbac-9-1', './gone'].map((id) => type(`cka-lab play ${id}`));
  expect(refusals.join('').replace(/`.*cka-lab\.js\S*/g, '`cka-lab')).toMatchInlineSnapshot(`
    "cka-lab: "dr-pdb" is a drill, not a lab. Run \`cka-lab drill dr-pdb\` to start it.
    cka-lab: "etcd" is a tutorial, not a lab. Run \`cka-lab tutorial etcd\` to start it.
    cka-lab: "mock-a" is an exam, not a lab. Run \`cka-lab exam start mock-a\` to start it.
    cka-lab: Unknown lab "gen-rbac-9-1". Run \`cka-lab labs\` to list the labs.
    cka-lab: Cannot play ./gone: the directory does not exist.
    "
  `);

  writeFileSync(join(home, 'st-static-pv-pod'), lab);
  expect(play('st-static-pv-pod').task).toBe('Copy the note.');
});
