// Applies the changes of later releases to the recorded facts about a type.
import type { Json } from '#lib/json.ts';
import type { TypeChanges } from '#releases/api.ts';
import { newestRelease, type Release } from '#releases/index.ts';
import { mergePatch } from '../apimachinery/jsonMerge.ts';

/**
 * Returns a fact about a type as of a release. Facts about the Go struct, such as the order of its fields, are the same
 * for every field that two releases share, so their callers do not name a release.
 */
export function withTypeChanges<Fact>(
  recorded: Fact | undefined,
  typeName: string,
  fact: keyof TypeChanges,
  { apiChanges }: Release = newestRelease,
): Fact | undefined {
  let value: Json = recorded;
  for (const { types } of apiChanges) {
    const patch = types[typeName]?.[fact];
    if (patch !== undefined) value = patch === null ? undefined : mergePatch(value, patch);
  }
  return value;
}
