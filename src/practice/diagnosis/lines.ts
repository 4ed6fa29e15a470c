// Selects the lines of a lab's script that have to run. Before a line has run, only its text is known.
import { isReadOnly } from '../walkthrough/readOnly.ts';

export const isWait = (line: string): boolean =>
  /^(ssh \S+ ["']?)?(sleep|until|while|kubectl( -n \S+)? (wait|rollout status)|cka-lab clock)\b/.test(line);

/** Whether later commands may depend on a command that changes nothing. */
export const isShellSetup = (line: string): boolean =>
  /^(cd|export|alias|set|exit|helm repo)\b|^\w+=(\S*|"?\$\(.*\)"?|".*"|'.*')(;| +#|$)|^\w+ ?\(\)|^ssh \S+$|^sudo -i$/s.test(
    line,
  );

/** Solutions give these names to the objects with which they test their result. */
const listTestObjects = (line: string): string[] => line.match(/(?<![\w-])(test-\w+|trial)\b/g) ?? [];

/** Returns the lines on which the result of a script depends, without its investigation and its tests. */
export function selectEffectiveLines(lines: readonly string[]): Set<string> {
  const needed = lines.filter((line) => isShellSetup(line) || !isReadOnly(line));
  const created = lines.filter((line) => / (run|create job) /.test(line)).flatMap(listTestObjects);
  const used = needed.flatMap(listTestObjects);
  const isEffective = (line: string): boolean => {
    const names = listTestObjects(line).filter((name) => created.includes(name));
    return names.length > 0 ? names.some((name) => used.includes(name)) : isWait(line);
  };
  return new Set([...needed, ...lines.filter(isEffective)]);
}

/** A host, a deletion and a volume can still change what is compared while a script waits. A rollout cannot. */
export function countLinesBeforeLastWaits(lines: readonly string[], effective: ReadonlySet<string>): number {
  const hasLateEffects = [...effective].some((line) => /\b(ssh|delete|pvc?|hostPath)\b|Claim|StorageClass/.test(line));
  const isPlainWait = (line: string): boolean => isWait(line) && isReadOnly(line);
  return hasLateEffects ? lines.length : lines.findLastIndex((line) => effective.has(line) && !isPlainWait(line)) + 1;
}
