import type { TierSelection } from './tiers.mjs';

export interface CheckOptions {
  words: string[];
  shard: { index: number; count: number };
  hasStaticChecks: boolean;
  selection: TierSelection;
  reportsLeftOut: boolean;
  isListing: boolean;
  isHelp: boolean;
}

export const usage: string;
export function parseCheckOptions(args: string[]): CheckOptions;
