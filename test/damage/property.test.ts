// A damaged file breaks only what reads it, the reader reports why, and restoring the file restores the cluster. No
// error may reach the shell's catch-all (test/crashes.ts throws it again) or escape from a component (the cluster is
// strict).
import { describe, expect, it } from 'vitest';
import type { ClusterState } from '#cluster/index.ts';
import { copyClusterState } from '#cluster/copy.ts';
import { ciTier, fullTier } from '../sampling.ts';
import { type DamageName, damages, damagesByFormat } from './damages.ts';
import { type Target, targets } from './targets.ts';
import { User } from './user.ts';

/** Set DAMAGE_SEED to damage the files in other places. */
const seed = process.env.DAMAGE_SEED ?? 'cka-lab';
/** Seconds for a component to restart, and for a new leader to be elected. */
const restartTime = 30;

const titleOf = ({ reader, source }: Target): string =>
  `${reader}: ${typeof source === 'string' ? source : `ConfigMap ${source.name}, ${source.key}`}`;

function prepare({ source, host, sample, setup }: Target): ClusterState {
  const user = new User();
  if (sample !== undefined) user.write(source, sample, host);
  if (setup !== undefined) user.succeed(setup, host);
  if (sample !== undefined || setup !== undefined) user.wait(restartTime);
  return user.cluster.state;
}

function restart(user: User, target: Target): void {
  if (target.restart !== undefined) user.run(target.restart, target.host);
  if (target.log !== undefined) user.wait(restartTime);
}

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

function damageAndRestore(user: User, target: Target, damage: DamageName): void {
  const { source, host, format, works, log } = target;
  const original = user.read(source, host);
  const damaged = damages[damage](original, format, `${seed} ${titleOf(target)} ${damage}`);
  user.write(source, damaged, host);
  user.reload();
  if (target.restart !== undefined) {
    expect(user.run(works, host).status, 'a running component keeps what it loaded at startup').toBe(0);
    user.succeed('kubectl create secret generic early --from-literal=a=b');
  }

  restart(user, target);
  const { status, stdout, stderr } = user.run(works, host);
  const evidence = `${stdout}${stderr}${log === undefined || status === 0 ? '' : user.output(log, host)}`;
  const details = `the file:\n${damaged.slice(0, 1500)}\nthe output:\n${evidence.slice(-1500)}`;
  if (target.rejects.includes(damage)) expect(status, details).not.toBe(0);
  if (target.accepts.includes(damage)) expect(status, details).toBe(0);
  if (status !== 0) expect(target.error.test(evidence), details).toBe(true);
  if (!target.stopsApi) user.succeed('kubectl get nodes');

  user.write(source, original, host);
  restart(user, target);
  user.succeed(works, host);
  if (log !== undefined) expectHealthy(user);
}

// CI damages every file, each in another way.
for (const [i, target] of targets.entries())
  describe(titleOf(target), () => {
    let prepared: ClusterState | undefined;
    const kinds = damagesByFormat[target.format];
    for (const damage of kinds)
      it(damage, damage === kinds[i % kinds.length] ? ciTier : fullTier(`${titleOf(target)} ${damage}`), () => {
        prepared ??= prepare(target);
        damageAndRestore(new User(copyClusterState(prepared)), target, damage);
      });
  });
