// The points that a real cluster could grade in 1.4.0, whose attempts did not save them. Other labs had 100.
import type { UserProgress } from '../progress.ts';

const points: Readonly<Record<string, number>> = {
  'ca-crd-author': 72,
  'sn-clusterip-endpoints-file': 90,
  'sn-headless-statefulset': 67,
  'sn-multiport-affinity': 75,
  'sn-pod-port-conflict': 75,
  'st-shared-ephemeral': 77,
  'ts-readiness-no-endpoints': 85,
  'ts-three-tier-chain': 80,
  'wl-config-env-and-files': 92,
  'wl-cronjob-controls': 87,
  'wl-native-sidecar': 82,
  'wl-rollout-strategy': 65,
  'wl-rollout-stuck': 90,
  'wl-tls-config-immutable': 85,
};

export const addRealClusterPoints = (progress: UserProgress): UserProgress => ({
  ...progress,
  attempts: progress.attempts.map((attempt) =>
    attempt.real ? { maxPoints: points[attempt.lab] ?? 100, ...attempt } : attempt,
  ),
});
