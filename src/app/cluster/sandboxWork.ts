// Determines whether replacing the sandbox would lose anything.
import { unpackCluster } from '../store/pack.ts';
import { CorruptSaveError, SaveFile } from '../store/saveFile.ts';
import { adminKubeconfig, readKubeconfig } from './kubeconfig.ts';

/** Does not simulate the time since the last command, because a new cluster is the way out of a slow or unreadable one. */
export function hasSandboxWork(home: string): boolean {
  try {
    const saved = new SaveFile(home, 'cluster').read();
    // The first line is the clock.
    const state = saved && unpackCluster(saved.lines.slice(1));
    return state !== undefined && (!state.isUntouched || readKubeconfig(home, state) !== adminKubeconfig(state));
  } catch (error) {
    // A corrupted file has been moved aside. Any other one may still have work.
    return !(error instanceof CorruptSaveError);
  }
}
