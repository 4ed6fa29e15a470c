// A damaged file breaks only what reads it, the reader reports why, and restoring the file restores the cluster. No
// error may reach the shell's catch-all (test/crashes.ts throws it again) or escape from a component (the cluster is
// strict).
import { expect } from 'vitest';
import { type Property, pick } from '../explore/property.ts';
import { type DamageName, damages, damagesByFormat } from './damages.ts';
import { type Target, targets } from './targets.ts';
import { createUserFor, titleOf, type User } from './user.ts';

/**
 * The API server stores a Secret, the controllers and the scheduler place a Pod, and every Node and Pod becomes ready.
 */
function expectHealthy(user: User): void {
  user.succeed(
    'kubectl create secret generic probe --from-literal=a=b && kubectl create deployment probe --image=nginx',
  );
  user.succeed('kubectl wait deployment probe --for=condition=Available --timeout=120s');
  user.succeed('kubectl wait nodes --all --for=condition=Ready --timeout=120s');
  expect(user.succeed('kubectl get pods -A --no-headers').match(/^.*(?: 0\/\d| 1\/2).*$/gm)).toBeNull();
}

function damageAndRestore(user: User, target: Target, damage: DamageName, seed: number): void {
  const { source, host, format, works, log } = target;
  const original = user.read(source, host);
  const damaged = damages[damage](original, format, `${seed} ${titleOf(target)} ${damage}`);
  user.write(source, damaged, host);
  user.reload();
  if (target.restart !== undefined) {
    expect(user.run(works, host).status, 'a running component keeps what it loaded at startup').toBe(0);
    user.succeed('kubectl create secret generic early --from-literal=a=b');
  }

  user.restart(target);
  const { status, stdout, stderr } = user.run(works, host);
  const evidence = `${stdout}${stderr}${log === undefined || status === 0 ? '' : user.output(log, host)}`;
  const details = `the file:\n${damaged.slice(0, 1500)}\nthe output:\n${evidence.slice(-1500)}`;
  if (target.rejects.includes(damage)) expect(status, details).not.toBe(0);
  if (target.accepts.includes(damage)) expect(status, details).toBe(0);
  if (status !== 0) expect(target.error.test(evidence), details).toBe(true);
  if (!target.stopsApi) user.succeed('kubectl get nodes');

  user.write(source, original, host);
  user.restart(target);
  user.succeed(works, host);
  if (log !== undefined) expectHealthy(user);
}

export const damagedFiles: Property = {
  name: 'damaged-files',
  seconds: 1,
  listSubjects: () => targets.map(titleOf),
  // Every file, each damaged in another way.
  examples: targets.map((target, i) => [titleOf(target), i]),
  run(title, seed) {
    const target = targets.find((each) => titleOf(each) === title)!;
    damageAndRestore(createUserFor(target), target, pick(damagesByFormat[target.format], seed), seed);
  },
};
