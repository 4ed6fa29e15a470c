// Marks the further inputs of a test, which run only if TEST_ALL_CASES is set.
export interface Tier {
  skip?: boolean;
}

export const fullTier = (_key: string | number): Tier => ({ skip: !process.env.TEST_ALL_CASES });

export const sampleByName =
  (_names: readonly string[], sample: readonly string[]) =>
  (name: string, key: string | number = name): Tier =>
    sample.includes(name) ? {} : fullTier(key);
