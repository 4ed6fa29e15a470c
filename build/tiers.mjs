// The tiers of tests, as Vitest tags. Every test is in exactly one tier: in the full tier if it has the tag of a share,
// otherwise in the CI tier if it is tagged as long, and otherwise in the quick tier. Tests use test/sampling.ts.

export const longTag = 'long';

/** The full tier is divided into this many shares, numbered from 1. CI runs one of them on each commit. */
export const shareCount = 60;

export const allShares = Array.from({ length: shareCount }, (_, i) => i + 1);

export const shareTag = (share) => `share-${share}`;

/** Takes the number of commits in the history, so that consecutive commits cover every share. */
export const shareOfCommit = (count) => (count % shareCount) + 1;

/** Whether a selection includes a test with these tags. */
export function includesTags({ quick, ci, shares }, tags) {
  const own = allShares.filter((share) => tags.includes(shareTag(share)));
  if (own.length > 0) return own.some((share) => shares.includes(share));
  return tags.includes(longTag) ? ci : quick;
}

/** The same rule as `includesTags`, as an expression for Vitest's `tagsFilter`. */
export const formatTagsFilter = ({ quick, ci, shares }) =>
  [
    ...(quick ? [`(!${longTag} && !${shareTag('*')})`] : []),
    ...(ci ? [`(${longTag} && !${shareTag('*')})`] : []),
    ...shares.map(shareTag),
  ].join(' || ');
