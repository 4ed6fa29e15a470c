import { onTestFinished, vi } from 'vitest';

/** Chooses the Kubernetes version for the current test, and for the programs that it starts. */
export function chooseRelease(name: string): void {
  vi.stubEnv('CKA_LAB_KUBERNETES', name);
  onTestFinished(() => void vi.unstubAllEnvs());
}
