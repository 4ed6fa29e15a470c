// Stand-ins are the lab's own versions of public charts. Annotations in Chart.yaml tell helm about their limits.

export const standInAnnotations = {
  /** Present on every stand-in. */
  marker: 'cka-lab/stand-in',
  /** The notice to print on installation, if the chart's controller is not simulated. */
  limit: 'cka-lab/limit',
  /** Comma-separated values that accept any key although they have defaults. */
  freeForm: 'cka-lab/free-form-values',
} as const;

const numbersOf = (version: string): number[] | undefined =>
  /^v?(0|[1-9]\d?)\.(0|[1-9]\d?)\.(0|[1-9]\d?)$/.exec(version)?.slice(1).map(Number);

const rankOf = (version: string): number =>
  numbersOf(version)?.reduce((rank, number) => rank * 100 + number) ?? Number.NaN;

export interface StandInVersion {
  version: string;
  appVersion?: string | undefined;
}

/**
 * A stand-in's index lists only some versions, newest first, but every version between the oldest and the newest
 * exists. Returns that version, with the app version of the nearest listed one.
 */
export function resolveStandInVersion(
  listed: readonly StandInVersion[],
  requested: string,
): StandInVersion | undefined {
  const rank = rankOf(requested);
  const above = listed.findLast(({ version }) => rankOf(version) >= rank);
  const below = listed.find(({ version }) => rankOf(version) <= rank);
  if (!above || !below) return undefined;

  const nearest = Math.floor(rankOf(above.version) / 100) === Math.floor(rank / 100) ? above : below;
  const inStyleOf = (other: string): string => requested.replace(/^v?/, other.startsWith('v') ? 'v' : '');
  const { version, appVersion = '' } = nearest;
  const tracksApp = rankOf(version) === rankOf(appVersion);
  return { version: inStyleOf(version), appVersion: tracksApp ? inStyleOf(appVersion) : appVersion };
}
