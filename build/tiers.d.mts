/** The tiers that a run includes. `shares` are those of the full tier. */
export interface TierSelection {
  quick: boolean;
  ci: boolean;
  shares: number[];
}

export const longTag: string;
export const shareCount: number;
export const allShares: number[];
export function shareTag(share: number): string;
export function shareOfCommit(count: number): number;
export function includesTags(selection: TierSelection, tags: readonly string[]): boolean;
export function formatTagsFilter(selection: TierSelection): string;
