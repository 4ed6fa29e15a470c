// Finds the properties of which an exploration has run no case.

export function listUnreachedProperties(results: readonly { property: string; state: string }[]): string[] {
  const unreached = new Set(results.map(({ property }) => property));
  for (const { property, state } of results) if (state === 'passed' || state === 'failed') unreached.delete(property);
  return [...unreached].sort();
}
