// After a lab's setup, captures the state that its checks compare with later.
import { packBaseline } from './checks/baseline.ts';
import { getCheckKind } from './checks/index.ts';
import { listPastTargets } from './checks/target.ts';
import { createCheckFileReader } from './grade.ts';
import type { Lab } from './lab.ts';
import type { LabCluster } from './labCluster.ts';
import type { LabSnapshot } from './snapshot.ts';

export function captureBaselines({ checks }: Lab, world: LabCluster): Record<string, string> {
  return Object.fromEntries(
    checks.flatMap((spec) => {
      const baseline = getCheckKind(spec.kind).baseline?.(spec, world);
      return baseline ? [[spec.id, packBaseline(baseline)]] : [];
    }),
  );
}

export function captureLabSnapshot(
  lab: Lab,
  world: LabCluster,
  readUserFile: (path: string) => string | undefined,
): LabSnapshot {
  const readFile = createCheckFileReader(world, readUserFile);
  const snapshot: LabSnapshot = { objects: {}, files: {} };
  for (const spec of lab.checks) {
    const { object, file, files, machines } =
      getCheckKind(spec.kind).remember?.(spec, { world, readFile, files: lab.files }) ?? {};
    if (object !== undefined) snapshot.objects[spec.id] = object;
    if (file !== undefined) snapshot.files[spec.id] = file;
    Object.assign(snapshot.files, files);
    if (machines !== undefined) snapshot.machines = { ...snapshot.machines, [spec.id]: machines };
  }

  const baselines = captureBaselines(lab, world);
  if (Object.keys(baselines).length > 0) snapshot.baselines = baselines;

  const watched = lab.checks.flatMap((spec) => [
    ...(getCheckKind(spec.kind).records?.(spec) ?? []),
    ...listPastTargets(spec),
  ]);
  if (watched.length > 0) world.record(watched);
  return snapshot;
}
