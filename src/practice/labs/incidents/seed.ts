// Chooses the seed of a new incident, so that it avoids the faults that the user has met recently.
import { drawIncident } from './draw.ts';
import { formatIncidentId, parseIncidentId } from './id.ts';
import type { IncidentCatalog, IncidentOptions } from './types.ts';

/** The number of incidents whose faults count as recent. */
const recentIncidents = 12;

/** The number of consecutive seeds to choose from. */
const candidateSeeds = 40;

/** The study plan chooses a seed for every screen, and drawing is slow compared with the rest of the plan. */
const drawnFaults = new WeakMap<IncidentCatalog, Map<string, readonly string[]>>();

function listFaultIds(catalog: IncidentCatalog, options: IncidentOptions): readonly string[] {
  const cache = drawnFaults.getOrInsert(catalog, new Map<string, readonly string[]>());
  const incidentId = formatIncidentId(options);
  return cache.getOrInsertComputed(incidentId, () => drawIncident(catalog, options)?.faults.map(({ id }) => id) ?? []);
}

/**
 * Returns the first seed from `options.seed` on that draws no recent fault, or else the one whose repeated faults are
 * the fewest and oldest. `history` has the IDs of the labs that the user has met, oldest first.
 */
export function chooseIncidentSeed(
  catalog: IncidentCatalog,
  options: IncidentOptions,
  history: readonly string[],
): number {
  const recent = history.flatMap((id) => parseIncidentId(id) ?? []).slice(-recentIncidents);
  if (recent.length === 0) return options.seed;
  const recency = new Map(recent.flatMap((past, i) => listFaultIds(catalog, past).map((id) => [id, i + 1] as const)));
  let best = { seed: options.seed, cost: Number.POSITIVE_INFINITY };
  for (let seed = options.seed; seed < options.seed + candidateSeeds && best.cost > 0; seed++) {
    const cost = listFaultIds(catalog, { ...options, seed }).reduce((sum, id) => sum + (recency.get(id) ?? 0), 0);
    if (cost < best.cost) best = { seed, cost };
  }
  return best.seed;
}
