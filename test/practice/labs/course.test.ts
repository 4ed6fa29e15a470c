// Tests the tutorials as a course: guidance fades, every skill is taught, and drills need nothing that was not taught.
// @module-tag long
import { describe, expect, it } from 'vitest';
import { extractCommands } from '#practice/labs/drills/commands.ts';
import { commandsOf, type Tutorial } from '#practice/labs/index.ts';
import { readDrills, readSkills, readTutorials } from '#app/content/labs.ts';
import { loadLanguages } from '#app/content/translations.ts';
import { widthOf } from '#app/ui/text/width.ts';

const tutorials = readTutorials();

const programs = /^(k|kubectl|helm|kubeadm|crictl|etcdctl|etcdutl|systemctl|journalctl|openssl|ss|apt[\w-]*)$/;

/** Returns the flags in a command line as `PROGRAM FLAG`. A fragment without a program, such as `--tail`, has `*`. */
function extractFlags(line: string): string[] {
  return line.split(/[|;&\n]| -- /).flatMap((command) => {
    const words = command
      .replace(/(^|\s)(?:-o|--output)[ =]?(?=[a-z])/g, '$1-o:')
      .split(/[\s'"(]+/)
      .filter(Boolean);
    const start = words.findIndex((word) => programs.test(word));
    if (start < 0 && !words[0]?.startsWith('-')) return [];
    const program = words[start]?.replace(/^k$/, 'kubectl') ?? '*';
    const flags = words.slice(start + 1).flatMap((word) => {
      if (/^-[a-zA-Z]{2,4}$/.test(word) && program !== 'openssl') return [...word.slice(1)].map((one) => `-${one}`);
      return /^--?[a-zA-Z][\w:-]*/.exec(word) ?? [];
    });
    const operators = /(-l|--selector)\b.*!=/.test(command) ? ['!='] : [];
    return [...flags, ...operators].map((flag) => `${program} ${flag}`);
  });
}

const shortResourceNames: Readonly<Record<string, string>> = {
  cj: 'cronjob',
  cm: 'configmap',
  deploy: 'deployment',
  ing: 'ingress',
  no: 'node',
  ns: 'namespace',
  pc: 'priorityclass',
  po: 'pod',
  sa: 'serviceaccount',
  svc: 'service',
};

const extractSyntax = (line: string): string[] => [
  ...[...extractCommands(line)].map((name) => name.replace(/\w+$/, (last) => shortResourceNames[last] ?? last)),
  ...extractFlags(line),
];

const listShownCode = ({ steps }: Tutorial): string[] =>
  steps.flatMap(({ solution, text, explanation }) => [
    ...commandsOf(solution),
    ...[...`${text} ${explanation}`.matchAll(/`([^`]+)`/g)].map(([, code = '']) => code),
  ]);

/** Returns what the solution that is closest to the taught syntax still needs. */
function findUntaughtSyntax(solutions: readonly (readonly string[])[], shown: readonly string[]): string[] {
  const taught = new Set(shown.flatMap(extractSyntax));
  const isTaught = (syntax: string): boolean => taught.has(syntax) || taught.has(syntax.replace(/^\S+/, '*'));
  const gaps = solutions.map((lines) => lines.flatMap(extractSyntax).filter((syntax) => !isTaught(syntax)));
  return gaps.sort((a, b) => a.length - b.length)[0] ?? [];
}

it('finds the commands, flags, output formats and selector operators that were not shown', () => {
  const shown = ['kubectl get pods -n a -o wide -l a=b | head -1', '--tail=10', 'kubectl logs web'];
  const findGaps = (line: string): string[] => findUntaughtSyntax([[line]], shown);
  expect(findGaps('k logs web -n b --tail 3 | grep -i error')).toEqual([]);
  expect(findGaps("k get po -oname -l 'a!=b'")).toEqual(['kubectl -o:name', 'kubectl !=']);
  expect(findGaps("ssh node01 'sudo journalctl -n 5'")).toEqual(['journalctl', 'journalctl -n']);
  expect(findGaps('k delete po web --now')).toEqual(['kubectl delete', 'kubectl --now']);
});

describe.each(tutorials.map((tutorial) => [tutorial.id, tutorial] as const))('%s', (id, tutorial) => {
  const { steps, minutes } = tutorial;

  it('fades its guidance, and ends with a challenge that has several answers', () => {
    expect(steps.filter(({ hints, challenge }) => hints ?? challenge).length / steps.length).toBeGreaterThanOrEqual(
      0.4,
    );
    expect(steps.at(-1)).toMatchObject({ challenge: true, also: expect.any(Object), wrong: expect.any(Object) });
  });

  it('takes 10 to 15 minutes, and has small diagrams', () => {
    expect(minutes).toSatisfy((count: number) => count >= 10 && count <= 15);
    expect(steps.length).toSatisfy((count: number) => count >= 8 && count <= 16);
    const diagrams = steps.map(({ diagram }) => commandsOf(diagram));
    expect(diagrams.filter((lines) => lines.length > 5 || lines.some((line) => widthOf(line) > 50))).toEqual([]);
  });

  it('names actions instead of keys', () => {
    const translated = loadLanguages().flatMap(([, messages]) =>
      Object.entries(messages).filter(([key]) => key.startsWith(`tutorialText.${id}.`)),
    );
    expect(JSON.stringify([steps, tutorial.expectations, translated]).match(/Ctrl-G.{0,9}|\bF\d\b/g)).toBeNull();
  });

  it('teaches the commands and flags of its drills, unless an earlier tutorial does', () => {
    const shown = tutorials.filter(({ order }) => order <= tutorial.order).flatMap(listShownCode);
    const gaps = readDrills()
      .filter((drill) => tutorial.drills.includes(drill.id))
      .flatMap((drill) =>
        findUntaughtSyntax([drill.solution, ...drill.also], shown).map((gap) => `${drill.id}: ${gap}`),
      );
    expect(gaps).toEqual([]);
  });
});

it('gives each tutorial a position of its own', () => {
  expect(new Set(tutorials.map(({ order }) => order)).size).toBe(tutorials.length);
});

it('teaches every skill', () => {
  const taught = tutorials.flatMap(({ skills }) => skills);
  expect(readSkills().flatMap(({ id }) => (taught.includes(id) ? [] : [id]))).toEqual([]);
});
