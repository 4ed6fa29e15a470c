// Defines the cases of a property as tests.
import { expect, it } from 'vitest';
import { chooseRelease } from '../chooseRelease.ts';
import type { Property } from './property.ts';

export function defineCase(
  property: Property,
  subject: string,
  seed: number,
  tags: string[] = [],
  kubernetes?: string,
): void {
  const name = `${property.name}: ${subject}, seed ${seed}${kubernetes ? ` on v${kubernetes}` : ''}`;
  it.skipIf(property.isUnavailable)(name, { tags }, async () => {
    if (kubernetes) chooseRelease(kubernetes);
    expect(property.listSubjects()).toContain(subject);
    await property.run(subject, seed);
  });
}

export function defineAllCases(property: Property): void {
  for (const subject of property.listSubjects()) defineCase(property, subject, 0);
}
