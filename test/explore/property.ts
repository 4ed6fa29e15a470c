// What `npm run explore` tries. Define a property in a *.property.ts file, and list it in properties.ts.

export interface Property {
  name: string;
  /** Roughly how long one case takes. Slow properties are drawn less often, so that all get a similar time. */
  seconds: number;
  /** Returns the IDs of the tasks, or the names of other things, that have the property. */
  listSubjects(): readonly string[];
  /** The cases that `npm run proofs` runs. With `all`, a file in lists/ runs every subject. */
  examples: 'all' | readonly (readonly [subject: string, seed: number])[];
  /** Set if a subject has only one case. */
  ignoresSeed?: true;
  /** The seeds that cover a subject, when `explore` gets its ID. The default is one random seed. */
  listSeeds?(subject: string): readonly number[];
  /** Whether seeds outside `listSeeds` are new cases too. */
  hasEndlessSeeds?(subject: string): boolean;
  /** Set if this computer lacks a real program that the property needs. */
  isUnavailable?: boolean;
  /** Runs in a test, and throws if the property does not hold. Every random choice must come from the seed. */
  run(subject: string, seed: number): unknown;
}

export interface PropertyCase {
  property: string;
  subject: string;
  seed: number;
  /** The Kubernetes version, unless it is the default. */
  kubernetes?: string | undefined;
}

export const pick = <Item>(items: readonly Item[], seed: number): Item => items[seed % items.length]!;
