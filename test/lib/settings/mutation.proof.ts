// Tests that a one-line mistake in a file that kubeadm writes breaks the cluster, gets a notice, or is harmless on a real
// cluster too.
import { posix } from 'node:path';
import { expect, it } from 'vitest';
import { sampleByName } from '../../sampling.ts';
import { harmlessMutants } from './harmlessMutants.ts';
import { findUnnoticedMutants, isUnnoticed, mutatedFiles, readLines } from './mutants.ts';

const paths = Object.keys(mutatedFiles) as (keyof typeof mutatedFiles)[];

/** The kubelet's drop-in file is the shortest, so CI tests that one. */
const tierOf = sampleByName(
  paths.map((path) => posix.basename(path)),
  ['10-kubeadm.conf'],
);

for (const [index, path] of paths.entries())
  it(`every unnoticed mutant of ${path} has been reviewed`, tierOf(posix.basename(path), index), async () => {
    expect(await isUnnoticed(path, await readLines(path))).toBe(true);
    const reviewed = harmlessMutants.flatMap(({ files, mutants }) => (files.test(path) ? [mutants] : []));
    const unreviewed: string[] = [];
    for await (const mutant of findUnnoticedMutants(path))
      if (!reviewed.some((pattern) => pattern.test(mutant))) unreviewed.push(mutant);
    expect(unreviewed).toEqual([]);
  });
