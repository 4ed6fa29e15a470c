import { expect } from 'vitest';
import type { Property } from '../../explore/property.ts';
import { harmlessMutants } from './harmlessMutants.ts';
import { findUnnoticedMutants, isUnnoticed, mutatedFiles, readLines } from './mutants.ts';

const paths = Object.keys(mutatedFiles) as (keyof typeof mutatedFiles)[];

export const settingMutants: Property = {
  name: 'setting-mutants',
  seconds: 40,
  listSubjects: () => paths,
  examples: [[paths.find((path) => path.endsWith('10-kubeadm.conf'))!, 0]],
  ignoresSeed: true,
  async run(subject) {
    const path = paths.find((each) => each === subject)!;
    expect(await isUnnoticed(path, await readLines(path))).toBe(true);
    const reviewed = harmlessMutants.flatMap(({ files, mutants }) => (files.test(path) ? [mutants] : []));
    const unreviewed: string[] = [];
    for await (const mutant of findUnnoticedMutants(path))
      if (!reviewed.some((pattern) => pattern.test(mutant))) unreviewed.push(mutant);
    expect(unreviewed).toEqual([]);
  },
};
