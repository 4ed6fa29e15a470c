// The standard lab cluster on the previous minor version, with one worker.
import type { ClusterProfile } from './profile.ts';
import { standard } from './standard.ts';

export const old: ClusterProfile = { ...standard, nodes: standard.nodes.slice(0, 2), isOutdated: true };
