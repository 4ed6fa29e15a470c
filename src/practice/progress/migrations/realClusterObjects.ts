// Renames the lists of objects of a lab that is open on a real cluster.
import { renameFields } from '#lib/renameFields.ts';
import type { UserProgress } from '../progress.ts';

export function renameRealClusterObjects(progress: UserProgress): UserProgress {
  const { openedReal } = progress;
  if (!openedReal?.real) return progress;

  const real = { ...openedReal.real };
  renameFields(real, { made: 'setupObjects', asked: 'taskObjects' });
  return { ...progress, openedReal: { ...openedReal, real } };
}
